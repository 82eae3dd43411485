import { setTimeout as sleep } from 'node:timers/promises';
import type { BoundAddress, Proxy } from '@switchmaster/proxy';
import {
  formatAddress,
  isSwitchmasterError,
  type LossEvent,
  type Resolver,
  type SwitchmasterError,
} from '@switchmaster/core';
import type { Servers } from '@switchmaster/core/internal/cli';
import type { Output } from '../../terminal/output.ts';
import { findPause, formatPause } from '../../temporary-settings/pause/state.ts';
import { pausePollMs, querySentinels } from '../../temporary-settings/pause/timer.ts';
import { clockMs, type WatchEvent } from '../../terminal/event.ts';
import { formatEvent } from '../../terminal/event-format.ts';
import type { CertificateListener } from './certificate.ts';

/** Logs the proxy's addresses, then master changes, lost writes, denied commands and errors. */
export function logProxyEvents(resolver: Resolver, starting: Promise<Proxy>, output: Output): void {
  // The sentinels may reply before the proxy listens, and most events are not repeated.
  const listening = starting.then((proxy) => logAddresses(proxy, output)).catch(() => 'failed');
  const write = async (event: { type: string; at: number }, text: string): Promise<void> => {
    if ((await listening) === 'failed') return;
    output.json(event);
    output.text(line(event.at, text));
  };
  const log = (event: WatchEvent): void => void write(event, formatEvent(event).text);
  resolver.on('hold', (event) => log({ type: 'hold', ...event }));
  resolver.on('release', (event) => log({ type: 'release', ...event }));
  resolver.on('switch', (event) => log({ type: 'switch', ...event }));
  onLostWrites(resolver, (event) => log({ type: 'loss', ...event }));
  resolver.on('restricted', (event) => void write({ type: 'restricted', ...event }, event.message));
  resolver.on('sentinel', ({ error, ...event }) => {
    // Any other cause is also an `error` event.
    if (error?.code === 'SENTINELS_UNREACHABLE') void write({ type: 'sentinel', ...event }, error.message);
  });
  const logError = ({ code, message }: SwitchmasterError): void =>
    log({ type: 'trouble', at: clockMs(), code, message });
  resolver.on('error', logError);
  // The resolver emits no `error` event for an unknown master name, because the sentinels may start monitoring it
  // later. Log it anyway: it is usually a typo.
  resolver.master().catch((error: unknown) => {
    if (isSwitchmasterError(error) && error.code === 'NAME_UNKNOWN') logError(error);
  });
}

function logAddresses({ address, replicas, status }: Proxy, output: Output): void {
  output.json({ type: 'listening', at: clockMs(), address, replicas, status });
  output.text(line(clockMs(), `listening on ${formatBoundAddress(address)}`));
  if (replicas) output.text(line(clockMs(), `routing reads to replicas on ${formatBoundAddress(replicas)}`));
  if (status)
    output.text(line(clockMs(), `serving /livez, /readyz and /metrics on ${formatBoundAddress(status)}`));
}

/** Reports a known or possible loss when it is first seen, and when it is final. The event repeats every second. */
function onLostWrites(resolver: Resolver, listener: (event: LossEvent) => void): void {
  let lastSign: number | undefined = 0;
  resolver.on('switch', () => (lastSign = 0));
  resolver.on('loss', (event) => {
    const sign = event.bytes && Math.sign(event.bytes);
    if (sign !== lastSign || (event.final && sign !== 0)) listener(event);
    lastSign = sign;
  });
}

/** Logs the start and end of a pause of the sentinels, until `signal` fires. */
export async function logPauses(
  { resolver }: Proxy,
  servers: Servers,
  output: Output,
  signal: AbortSignal,
): Promise<void> {
  let wasPaused = false;
  while (!signal.aborted) {
    const { sentinels } = await querySentinels(servers, resolver.topology.sentinels);
    const pause = findPause(sentinels);
    if (sentinels.length > 0 && wasPaused !== (pause !== undefined)) {
      wasPaused = pause !== undefined;
      output.json({ type: pause ? 'paused' : 'resumed', at: clockMs(), lengthMs: pause?.lengthMs });
      output.text(line(clockMs(), pause ? formatPause(pause) : 'The sentinels are no longer paused.'));
    }
    await sleep(pausePollMs, undefined, { signal }).catch(() => {});
  }
}

/** Passes a renewed certificate to the proxy, and logs the result. */
export function certificateRenewer(proxy: Proxy, output: Output): CertificateListener {
  return {
    onChange(tls) {
      proxy.setSecureContext(tls);
      output.json({ type: 'certificate', at: clockMs() });
      output.text(line(clockMs(), 'serving the renewed certificate'));
    },
    onError(error) {
      const reason = error.message.replace(/^`tls` expects options of [^:]*: /, '');
      const message = `Still serving the previous certificate. Check --listen-cert and --listen-key: ${reason}`;
      output.json({ type: 'trouble', at: clockMs(), code: 'INVALID_OPTION', message });
      output.text(line(clockMs(), message));
    },
  };
}

function line(at: number, text: string): string {
  return `${new Date(at).toISOString()} ${text}`;
}

function formatBoundAddress(address: BoundAddress): string {
  return 'path' in address ? address.path : formatAddress(address);
}
