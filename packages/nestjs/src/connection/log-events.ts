import {
  formatAddress,
  type FailoverPhases,
  type HoldReason,
  type LossEvent,
  type MoveReason,
  type ReleaseEvent,
  type ReleaseReason,
  type Resolver,
  type SwitchEvent,
} from '@switchmaster/core';
import { onRejection } from '@switchmaster/core/internal';
import type { RateLimitedLogger } from './rate-limited-logger.ts';
import { messageOf } from './startup.ts';

const holdCauses: Readonly<Record<HoldReason, string>> = {
  failover: 'the sentinels are replacing it, or may be about to',
  announced: 'the sentinels report a new master that has not confirmed its role yet',
  'leader-lost': 'the sentinels have not confirmed its promotion yet',
  demoted: 'it has become a replica',
  'few-replicas': 'it has fewer replicas than min-replicas-to-write requires',
  minority: 'half or more of the sentinels are unreachable',
};

const switchCauses: Readonly<Record<MoveReason, string>> = {
  promotion: 'a replica was promoted',
  announcement: 'the sentinels announced a new master',
  undone: 'the sentinels abandoned a promotion',
  demotion: 'the old master became a replica',
};

const releaseCauses: Readonly<Record<ReleaseReason, string>> = {
  aborted: 'the failover was aborted',
  confirmed: 'it is confirmed as a writable master',
  deadline: '`hold.timeoutMs` expired',
  majority: 'a majority of the sentinels is reachable again',
};

/** Logs a resolver's events and its clients' rejected commands. Returns a function that stops the logging. */
export function logEvents(resolver: Resolver, log: RateLimitedLogger): () => void {
  // A listener that logs nothing would suppress the process warning about denied events.
  if (!log.isEnabled) return () => {};
  const unsubscribe = [
    resolver.on('hold', ({ name, reason, master }) => {
      log.write(
        'warn',
        `${name}: holding commands for ${formatAddress(master)} because ${holdCauses[reason]}`,
      );
    }),
    resolver.on('switch', (event) => log.write('log', formatSwitch(event))),
    resolver.on('release', (event) => log.write('log', formatRelease(event))),
    ...logMinority(resolver, log),
    resolver.on('sentinel', ({ address, error }) => {
      // Any other cause is also an `error` event.
      if (error?.code === 'SENTINELS_UNREACHABLE')
        log.limited('warn', `sentinel ${formatAddress(address)}`, `${resolver.name}: ${error.message}`);
    }),
    resolver.on('stale-master', ({ name, address, master }) => {
      // That proves no loss, because a switchover pauses the old master's writes. The `loss` event measures it.
      const text = `${name}: ${formatAddress(address)} still reports the master role, but the master is ${formatAddress(master)}`;
      log.limited('warn', `stale-master ${formatAddress(address)}`, text);
    }),
    resolver.on('loss', (event) => {
      if (event.final && event.bytes !== 0) log.write('warn', formatLoss(event));
    }),
    resolver.on('restricted', ({ name, message }) => log.write('warn', `${name}: ${message}`)),
    resolver.on('error', (error) => log.limited('error', error.code, `${error.code}: ${error.message}`)),
    onRejection(resolver, (code, error) => {
      const text = `${resolver.name}: a command was rejected with ${code}: ${messageOf(error)}`;
      log.limited('warn', `rejected ${code}`, text);
    }),
  ];
  return () => unsubscribe.forEach((off) => off());
}

/** A slow start looks like a minority. One that begins before a master is known is logged only if it outlasts that. */
function logMinority(resolver: Resolver, log: RateLimitedLogger): (() => void)[] {
  let state: 'none' | 'deferred' | 'logged' = 'none';
  const warn = (problem: string): void => {
    state = 'logged';
    log.write('warn', `${resolver.name}: ${problem}, so the known master may be outdated`);
  };
  return [
    resolver.on('minority', ({ name, minority, reachable, known }) => {
      const seen = `${reachable} of ${known} sentinels are reachable`;
      if (!minority && state === 'logged') log.write('log', `${name}: ${seen} again`);
      state = minority ? 'deferred' : 'none';
      if (minority && resolver.topology.master) warn(`only ${seen}`);
    }),
    resolver.on('topology', ({ master, sentinels }) => {
      if (state === 'deferred' && master && sentinels.some((one) => one.state === 'lost'))
        warn(holdCauses.minority);
    }),
  ];
}

function formatSwitch({ name, from, to, reason, phases }: SwitchEvent): string {
  if (!from) return `${name}: the master is ${formatAddress(to)}`;
  const cause = reason === 'discovery' ? 'a new master was discovered' : switchCauses[reason];
  return `${name}: the master changed from ${formatAddress(from)} to ${formatAddress(to)}: ${cause}.${formatDowntime(phases)}`;
}

/**
 * Counts from the earlier phase, because after a crash, commands wait for seconds before the hold begins. A hang is
 * noticed only when a poll times out, so `downAt` can be late.
 */
function formatDowntime({ downAt = Infinity, heldAt = Infinity, movedAt }: FailoverPhases): string {
  const since = Math.min(downAt, heldAt);
  if (movedAt === undefined || since === Infinity) return '';
  const ms = Math.round(movedAt - since);
  return since === downAt
    ? ` The old master has been down for at least ${ms} ms.`
    : ` Commands were held for ${ms} ms.`;
}

function formatLoss({ name, from, to, bytes }: LossEvent): string {
  const old = formatAddress(from);
  if (old === formatAddress(to)) return `${name}: the master ${old} restarted, and may have lost writes`;
  if (bytes === undefined) return `${name}: cannot determine whether unreplicated writes on ${old} were lost`;
  return `${name}: the old master ${old} has ${bytes} bytes that the new master lacks, so writes may have been lost`;
}

function formatRelease({ name, reason, master, heldMs }: ReleaseEvent): string {
  return `${name}: resuming commands on ${formatAddress(master)} after a hold of ${Math.round(heldMs)} ms because ${releaseCauses[reason]}`;
}
