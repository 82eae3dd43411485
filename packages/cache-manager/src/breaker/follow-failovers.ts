import type { Follower, HoldReason, Resolver } from '@switchmaster/core';
import { clock } from '../clock.ts';
import type { LossDetector } from '../recovery/loss-detector.ts';
import type { RequestQueue } from '../redis/request-queue.ts';
import type { BreakerInput } from './breaker.ts';

/** How long operations wait for a planned failover before their timeouts apply: the longest pause of a switchover. */
const maxFailoverWaitMs = 5000;

/** How long writes wait after a planned failover has begun: that pause, and the resolver's wait for a replica. */
const maxWriteWaitMs = maxFailoverWaitMs + 15_000;

/** If no hold has followed the first event of a failover by then, writes are sent again. */
const maxPrepareMs = 500;

export interface FailoverTarget {
  readonly queue: RequestQueue;
  readonly lossDetector: LossDetector;
  isAvailable(): boolean;
  dispatch(input: BreakerInput): void;
  flush(): void;
}

/** Applies the resolver's holds and moves to the store's connection. Returns a function that ends this. */
export function followFailovers(resolver: Resolver, target: FailoverTarget): () => void {
  const follower = new StoreFollower(target, resolver.topology.master !== undefined);
  const unfollow = resolver.follow(follower);
  // The resolver repeats a hold for a new follower, but not `prepare()`.
  if (resolver.topology.phase === 'following' && resolver.topology.candidate) follower.prepare();
  const unlisten = resolver.on('switch', ({ from, lossless }) => {
    if (from && lossless === true) target.lossDetector.moveWasLossless();
  });
  const unlistenLoss = resolver.on('loss', ({ from, to, bytes }) => {
    if (bytes !== 0 && from.host === to.host && from.port === to.port) follower.masterRestarted();
  });
  return () => {
    unlistenLoss();
    unfollow();
    unlisten();
    follower.close();
  };
}

class StoreFollower implements Follower {
  readonly #target: FailoverTarget;
  #prepareTimer: NodeJS.Timeout | undefined;
  #hasMaster: boolean;
  #plannedAt = -Infinity;

  constructor(target: FailoverTarget, hasMaster: boolean) {
    this.#hasMaster = hasMaster;
    this.#target = target;
  }

  /** A write that the client had to hold back would delay the reads behind it, until the new master accepts writes. */
  prepare(): void {
    const { queue } = this.#target;
    if (!this.#target.isAvailable() || queue.areWritesHeld) return;
    queue.suspendTimeouts(maxFailoverWaitMs);
    queue.holdWrites(true);
    queue.delayInvalidations();
    this.#prepareTimer = clock.setTimeout(() => this.#resumeWrites(), maxPrepareMs).unref();
  }

  hold(reason: HoldReason): void {
    const { queue } = this.#target;
    const servesReads = reason === 'few-replicas';
    // After a crash or hang the breaker is already open, and operations keep failing fast.
    const isPlanned = !servesReads && reason !== 'minority' && this.#target.isAvailable();
    if (isPlanned) this.#plannedAt = clock.now();
    if (servesReads || isPlanned) queue.suspendTimeouts(maxFailoverWaitMs);
    this.#target.dispatch(servesReads ? 'release' : 'hold');
    this.#holdWrites(servesReads);
    queue.delayInvalidations();
    queue.extendHeldWrites(this.#plannedAt + maxWriteWaitMs);
  }

  move(): void {
    // The first master replaces no other, so the writes that wait for it are not outdated.
    const isDiscovery = !this.#hasMaster && this.#target.isAvailable() && !this.#target.queue.areWritesHeld;
    this.#hasMaster = true;
    if (isDiscovery) return;
    this.#target.queue.masterChanged();
    this.#target.lossDetector.masterMayHaveChanged('resolver');
    this.#target.dispatch('move');
    this.#target.queue.delayInvalidations();
    this.#holdWrites(false);
  }

  release(): void {
    this.#target.dispatch('release');
    this.#resumeWrites();
    if (this.#target.isAvailable()) this.#target.queue.resumeTimeouts();
  }

  /** No move follows a restart, and a client behind a proxy may not have lost its connection. */
  masterRestarted(): void {
    this.#target.queue.masterChanged();
    this.#target.lossDetector.masterMayHaveChanged('disconnect');
    // Unlike `move`, these two do not end a hold.
    this.#target.dispatch('lost');
    this.#target.dispatch('ready');
  }

  close(): void {
    clock.clearTimeout(this.#prepareTimer);
  }

  #resumeWrites(): void {
    this.#holdWrites(false);
    this.#target.flush();
  }

  #holdWrites(areHeld: boolean): void {
    clock.clearTimeout(this.#prepareTimer);
    this.#target.queue.holdWrites(areHeld);
  }
}
