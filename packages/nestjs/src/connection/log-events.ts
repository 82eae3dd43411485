import {
  formatAddress,
  type LossEvent,
  type ReleaseEvent,
  type Resolver,
  type SwitchEvent,
} from '@switchmaster/core';
import type { RateLimitedLogger } from './rate-limited-logger.ts';

/** Logs a resolver's events, and returns a function that stops it. */
export function logEvents(resolver: Resolver, log: RateLimitedLogger): () => void {
  const unsubscribe = [
    resolver.on('hold', ({ name, reason, master }) => {
      log.write('warn', `${name}: holding commands for ${formatAddress(master)} (${reason})`);
    }),
    resolver.on('switch', (event) => log.write('log', formatSwitch(event))),
    resolver.on('release', (event) => log.write('log', formatRelease(event))),
    resolver.on('minority', ({ name, minority, reachable, known }) => {
      const seen = `${reachable} of ${known} sentinels are reachable`;
      if (minority) log.write('warn', `${name}: only ${seen}, so the known master may be outdated`);
      else log.write('log', `${name}: ${seen} again`);
    }),
    resolver.on('stale-master', ({ name, address, master }) => {
      const text = `${name}: ${formatAddress(address)} still reports the master role, but the master is ${formatAddress(master)}. Writes that other clients send to it will be lost.`;
      log.limited('warn', `stale-master ${formatAddress(address)}`, text);
    }),
    resolver.on('loss', (event) => {
      if (event.final && event.bytes !== 0) log.write('warn', formatLoss(event));
    }),
    resolver.on('error', (error) => log.limited('error', error.code, `${error.code}: ${error.message}`)),
  ];
  return () => unsubscribe.forEach((off) => off());
}

function formatSwitch({ name, from, to, reason, phases }: SwitchEvent): string {
  if (!from) return `${name}: the master is ${formatAddress(to)}`;
  const { heldAt, movedAt } = phases;
  const held =
    heldAt !== undefined && movedAt !== undefined ? `, held for ${Math.round(movedAt - heldAt)} ms` : '';
  return `${name}: the master changed from ${formatAddress(from)} to ${formatAddress(to)} (${reason}${held})`;
}

function formatLoss({ name, from, bytes }: LossEvent): string {
  const old = formatAddress(from);
  if (bytes === undefined) return `${name}: cannot determine whether unreplicated writes on ${old} were lost`;
  return `${name}: ${bytes} bytes of unreplicated writes on ${old} were lost`;
}

function formatRelease({ name, reason, master, heldMs }: ReleaseEvent): string {
  return `${name}: resuming commands on ${formatAddress(master)} after ${Math.round(heldMs)} ms (${reason})`;
}
