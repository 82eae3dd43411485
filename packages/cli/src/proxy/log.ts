import type { Place, Proxy } from '@switchmaster/proxy';
import { formatAddress, isSwitchmasterError, type SwitchmasterError } from '@switchmaster/core';
import type { Output } from '../output.ts';
import { clockMs, type WatchEvent } from '../watch/event.ts';
import { formatEvent } from '../watch/format.ts';

/** Says where the proxy listens, and what happens to the master. */
export function logProxyEvents(proxy: Proxy, output: Output): void {
  const { address, replicas, status, resolver } = proxy;
  output.json({ type: 'listening', at: clockMs(), address, replicas, status });
  output.text(line(clockMs(), `listens at ${formatBoundAddress(address)}`));
  if (replicas) output.text(line(clockMs(), `leads readers from ${formatBoundAddress(replicas)}`));
  if (status) output.text(line(clockMs(), `tells how it is at ${formatBoundAddress(status)}`));
  const log = (event: WatchEvent): void => {
    output.json(event);
    output.text(line(event.at, formatEvent(event).what));
  };
  resolver.on('hold', (event) => log({ type: 'hold', ...event }));
  resolver.on('release', (event) => log({ type: 'release', ...event }));
  resolver.on('switch', (event) => log({ type: 'switch', ...event }));
  const logError = ({ code, message }: SwitchmasterError): void =>
    log({ type: 'trouble', at: clockMs(), code, message });
  resolver.on('error', logError);
  // No event reports an unknown name, since the name may still appear. The operator needs to know all the same.
  resolver.master().catch((error: unknown) => {
    if (isSwitchmasterError(error) && error.code === 'NAME_UNKNOWN') logError(error);
  });
}

function line(at: number, text: string): string {
  return `${new Date(at).toISOString()} ${text}`;
}

function formatBoundAddress(place: Place): string {
  return 'path' in place ? place.path : formatAddress(place);
}
