import { clock } from '../clock.ts';
import type { Journal } from '../journal/journal.ts';
import type { RequestQueue } from '../redis/request-queue.ts';
import { isForbidden, isFromWorkingMaster } from '../redis/server-errors.ts';
import { evidenceOf, parsePosition, type Checkpoint, type Position } from './checkpoints.ts';
import { compare, judgeUnnamed, judgeWrites, repeatInvalidations, type Comparison } from './lost-changes.ts';

export interface LossDetectorOptions {
  readonly queue: RequestQueue;
  readonly journal: Journal;
  readonly windowMs: number;
  readonly timeoutMs: number;
  readonly isAvailable: () => boolean;
  /** Whether the master accepts writes too. */
  readonly isWritable: () => boolean;
}

/** The minimum time between two checkpoints. */
const intervalMs = 100;

/**
 * Finds the successful changes that a new master lacks.
 *
 * A change is safe if the resolver has proven the failover lossless, if the new master has reached a replication offset
 * that the old one reported after the change, or if the old master still replied `windowMs` after it. The master is
 * polled once for each connection, and while there are changes within that window.
 */
export class LossDetector {
  readonly #options: LossDetectorOptions;
  #checkpoints: Checkpoint[] = [];
  /** No reply of a new master counts, because the queue holds and resends commands until the changes are checked. */
  #lastReplyAt = 0;
  #lastPoll = { at: 0, period: 0 };
  #mayHaveNewMaster = false;
  /** Lost connections and moves since the last check, except the moves that were lossless. */
  #unprovenMoves = 0;
  #wasMoveLossless = false;
  #isInfoDenied = false;
  #isPolling = false;
  #timer: NodeJS.Timeout | undefined;
  #isClosed = false;

  constructor(options: LossDetectorOptions) {
    this.#options = options;
    // No checkpoint of this detector could cover the changes of an earlier connection.
    options.journal.recent.forgetBefore(Infinity);
    options.journal.recent.onNewPeriod(() => this.#startPolling());
  }

  /** Learns the replication ID of the first master. A change of it is the evidence that a write may have been lost. */
  connected(): void {
    if (!this.#mayHaveNewMaster && !this.#isClosed) void this.#poll(true);
  }

  /** The time for which a master lacks replicas does not count towards `windowMs`. */
  replied(now: number): void {
    if (this.#options.isWritable()) this.#lastReplyAt = now;
  }

  /** A lossless move is `resolver`, then {@link moveWasLossless}, and then `client`. That leaves nothing unproven. */
  masterMayHaveChanged(sign: 'resolver' | 'client' | 'disconnect'): void {
    this.#mayHaveNewMaster = true;
    if (sign !== 'client' || !this.#wasMoveLossless) this.#unprovenMoves++;
    this.#wasMoveLossless = false;
  }

  moveWasLossless(): void {
    this.#wasMoveLossless = true;
    this.#unprovenMoves = Math.max(0, this.#unprovenMoves - 1);
  }

  /** Makes the keys of lost changes stale. Resolves with `false` if the master is unavailable, or has changed again. */
  async check(): Promise<boolean> {
    if (!this.#mayHaveNewMaster) return true;
    const { journal, queue } = this.#options;
    const { generation } = queue;
    // The position is needed after a lossless move too, as the first checkpoint on the new master.
    const position = await this.#queryPosition(true);
    if (position === 'unavailable') return false;
    const isChecked = this.#unprovenMoves === 0 || (await this.#findLosses(position));
    if (!isChecked || generation !== queue.generation) return false;
    this.#checkpoints = position ? [{ position, period: journal.recent.endPeriod(), at: clock.now() }] : [];
    this.#lastPoll = { at: 0, period: 0 };
    this.#mayHaveNewMaster = false;
    this.#unprovenMoves = 0;
    return true;
  }

  close(): void {
    this.#isClosed = true;
    clock.clearInterval(this.#timer);
  }

  async #findLosses(position: Position | undefined): Promise<boolean> {
    const { journal } = this.#options;
    const { covered, history } = evidenceOf(this.#checkpoints, position);
    this.#forgetSafeChanges();
    const changes = journal.recent.after(covered);
    repeatInvalidations(journal, changes);
    for (const [key] of changes.writes) journal.unstored.add(key);
    // An older value is better than none if Redis holds the only copy.
    if (journal.isOnlyCopy()) return true;
    judgeUnnamed(journal, changes.unnamed, history);
    return await this.#compare(await judgeWrites(journal, changes, history));
  }

  async #compare(comparisons: readonly Comparison[]): Promise<boolean> {
    if (comparisons.length === 0) return true;
    const { journal, queue, timeoutMs } = this.#options;
    const commands = comparisons.map(({ key }) => ['GET', key]);
    const replies = await queue.requestAll(commands, timeoutMs, 'urgent').catch(() => undefined);
    if (!replies || replies.some((reply) => reply instanceof Error && !isFromWorkingMaster(reply)))
      return false;
    for (const [at, comparison] of comparisons.entries()) compare(journal, comparison, replies[at]);
    return true;
  }

  #forgetSafeChanges(): void {
    const { journal, windowMs } = this.#options;
    journal.recent.forgetBefore(this.#lastReplyAt - windowMs);
  }

  #startPolling(): void {
    if (this.#timer || this.#isClosed) return;
    this.#timer = clock.setInterval(() => this.#tick(), intervalMs).unref();
    queueMicrotask(() => void this.#poll());
  }

  #tick(): void {
    const { journal, windowMs } = this.#options;
    this.#forgetSafeChanges();
    if (journal.recent.isEmpty) {
      clock.clearInterval(this.#timer);
      this.#timer = undefined;
      return;
    }
    // An idle store polls too, because only a reply shows that a change has left the window.
    const isDue = clock.now() - this.#lastPoll.at >= windowMs / 10;
    if (isDue || journal.recent.lastPeriod > this.#lastPoll.period) void this.#poll();
  }

  async #poll(isUrgent = false): Promise<void> {
    const { journal, windowMs, isAvailable } = this.#options;
    if (this.#isPolling || !isAvailable()) return;
    const period = journal.recent.endPeriod();
    this.#isPolling = true;
    const position = await this.#queryPosition(isUrgent);
    this.#isPolling = false;
    if (position === 'unavailable') return;
    const at = clock.now();
    this.replied(at);
    this.#lastPoll = { at, period };
    if (!position) return;
    this.#checkpoints = this.#checkpoints.filter((earlier) => earlier.at >= this.#lastReplyAt - windowMs);
    this.#checkpoints.push({ position, period, at });
  }

  /** Resolves with `undefined` if the master replies, but does not report its position. */
  async #queryPosition(isUrgent: boolean): Promise<Position | 'unavailable' | undefined> {
    const { queue, timeoutMs } = this.#options;
    const { generation } = queue;
    const command = this.#isInfoDenied ? ['PING'] : ['INFO', 'replication'];
    let reply: unknown;
    try {
      reply = await queue.request(command, timeoutMs, isUrgent ? 'urgent' : 'ordinary');
    } catch (error) {
      if (!isFromWorkingMaster(error)) return 'unavailable';
      this.#isInfoDenied ||= isForbidden(error);
    }
    const position = parsePosition(String(reply));
    return position === 'replica' || generation !== queue.generation ? 'unavailable' : position;
  }
}
