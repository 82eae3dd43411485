import type { Resolver } from '@switchmaster/core';
import type { Servers } from '@switchmaster/core/internal/cli';
import { withoutPeriod } from '../../terminal/format.ts';
import { endPause } from '../../temporary-settings/pause/apply.ts';
import { PauseTimer, type PauseStatus } from '../../temporary-settings/pause/timer.ts';
import { toNumber } from '../../servers/replies.ts';
import type { GuardLog, SentinelSettings } from './log.ts';

/**
 * Polls the sentinels' settings, and ends a pause when it expires. The guard does this because `switchmaster pause` has
 * usually exited by then.
 */
export class SettingsPoller implements Disposable {
  /** `undefined` until a sentinel has replied. */
  settings: SentinelSettings | undefined;
  readonly #resolver: Resolver;
  readonly #log: GuardLog;
  readonly #dryRun: boolean;
  readonly #timer: PauseTimer;

  constructor(servers: Servers, resolver: Resolver, log: GuardLog, dryRun: boolean) {
    this.#resolver = resolver;
    this.#log = log;
    this.#dryRun = dryRun;
    this.#timer = new PauseTimer(servers);
  }

  async poll(now: number = performance.now()): Promise<void> {
    const status = await this.#timer.poll(this.#resolver.topology.sentinels, now);
    // The resolver reports unreachable sentinels.
    if (status.sentinels.length === 0) return;
    this.settings = summarize(status);
    this.#log.settings(this.settings);
    if (this.#dryRun || !status.pause || status.remainingMs > 0) return;
    const { name, topology } = this.#resolver;
    const failures = await endPause(status.servers, name, status.pause.changes, topology.verified);
    for (const failure of failures)
      this.#log.error(
        'FAILED',
        `The pause has expired, but automatic failover could not be enabled again on ${withoutPeriod(failure)}. If this persists, run "switchmaster resume".`,
      );
    if (failures.length === 0)
      this.#log.event('resumed', {}, describeExpiry(status.sentinels.length, this.settings.known));
  }

  [Symbol.dispose](): void {
    this.#timer[Symbol.dispose]();
  }
}

function describeExpiry(polled: number, known: number): string {
  return polled >= known
    ? 'The pause has expired. Automatic failover is on again.'
    : `The pause has expired. Automatic failover is on again at ${polled} of ${known} sentinels. The others could not be queried, and may still be paused.`;
}

function summarize({ sentinels, pause }: PauseStatus): SentinelSettings {
  const values = (field: string): number[] => sentinels.map(({ master }) => toNumber(master.get(field)) ?? 0);
  return {
    quorum: Math.max(...values('quorum')),
    known: Math.max(...values('num-other-sentinels')) + 1,
    downAfterMs: Math.min(...values('down-after-milliseconds')),
    isPaused: pause !== undefined,
  };
}
