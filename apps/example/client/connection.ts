import type { PageMessage } from '../src/page/messages.ts';
import { byId, setText } from './dom.ts';

// The application sends four samples per second, so three seconds without one means that it is down.
const idleTimeoutMs = 3000;
const reconnectDelayMs = 500;

interface Listener {
  onMessage(message: PageMessage): void;
  /** The connection was closed, was refused, or timed out. */
  onLoss(): void;
}

/** Subscribes to the application's events and reconnects automatically. */
export function connect(url: string, listener: Listener): void {
  const source = new EventSource(url);
  const reconnect = () => {
    source.close();
    clearTimeout(timer);
    setTimeout(() => connect(url, listener), reconnectDelayMs);
    listener.onLoss();
  };
  let timer = setTimeout(reconnect, idleTimeoutMs);
  source.addEventListener('error', reconnect);
  source.addEventListener('message', ({ data }) => {
    clearTimeout(timer);
    timer = setTimeout(reconnect, idleTimeoutMs);
    listener.onMessage(JSON.parse(String(data)) as PageMessage);
  });
}

/** Shows the connection status, and grays out the page while the connection is lost. */
export function showConnection(state: 'connecting' | 'live' | 'lost'): void {
  const isLost = state === 'lost';
  document.documentElement.classList.toggle('stale', isLost);
  const indicator = byId('connection');
  indicator.dataset['state'] = state;
  setText(indicator, isLost ? 'not connected' : state);
  byId('banner').hidden = !isLost;
}
