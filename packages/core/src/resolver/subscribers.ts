import type { Socket } from 'node:net';
import type { NodeAddress } from '../address.ts';
import { now } from '../clock.ts';
import { publish } from '../emitter.ts';
import type { SocketFilter, StaleSocketReason } from '../nodes/client-sockets.ts';
import type { DiagnosticMessages, ResolverEvents, SwitchEvent } from '../topology/reporting/events.ts';
import type { FollowerCall } from '../topology/state/follower.ts';
import type { TopologySnapshot } from '../topology/reporting/snapshot.ts';
import type { Restriction } from '../auth/permissions.ts';

/** A resolver's callbacks for its `MasterMonitor`. */
export interface Subscriber {
  notifyFollowers(call: FollowerCall): void;
  /** See {@link Follower.prepare}. */
  prepare(finishWithinMs: number): void;
  /** Clients are about to move between these nodes. */
  expectMove(from: NodeAddress, to: NodeAddress): void;
  emit<Name extends keyof ResolverEvents>(name: Name, event: ResolverEvents[Name]): void;
  /** The role check of a node that is reported as the master failed. */
  onMasterUnreachable(error: Error): void;
  /** Clients' sockets to this node may be stale. */
  onStaleSockets(address: NodeAddress, why: StaleSocketReason, filter?: SocketFilter): void;
  socketsTo(address: NodeAddress, filter: SocketFilter): Socket[];
  /** An observation was processed, so waiting calls should check their condition again. */
  onUpdate(): void;
}

/** The resolvers that share one `MasterMonitor`. */
export class Subscribers {
  readonly #all = new Set<Subscriber>();
  /** The current hold, for resolvers that join during it. */
  #hold: FollowerCall | undefined;

  get size(): number {
    return this.#all.size;
  }

  add(subscriber: Subscriber): void {
    this.#all.add(subscriber);
    if (this.#hold) subscriber.notifyFollowers(this.#hold);
  }

  delete(subscriber: Subscriber): void {
    this.#all.delete(subscriber);
  }

  forEach(callback: (subscriber: Subscriber) => void): void {
    for (const subscriber of [...this.#all]) {
      // An earlier callback may have removed this subscriber.
      if (this.#all.has(subscriber)) callback(subscriber);
    }
  }

  notifyFollowers(call: FollowerCall): void {
    this.#hold = call.type === 'hold' ? call : undefined;
    this.forEach((subscriber) => subscriber.notifyFollowers(call));
  }

  /** For another server at the master's address. Some followers connect by themselves, so closing sockets is not enough. */
  moveFollowers(master: NodeAddress): void {
    const hold = this.#hold;
    this.notifyFollowers({ type: 'move', to: master, reason: 'announcement' });
    if (hold) this.notifyFollowers(hold);
  }

  destroySockets(address: NodeAddress): void {
    this.forEach((subscriber) => subscriber.onStaleSockets(address, 'address-reused'));
  }

  socketsTo(address: NodeAddress, filter: SocketFilter): Socket[] {
    return [...this.#all].flatMap((subscriber) => subscriber.socketsTo(address, filter));
  }

  /** Publishes an event once on its diagnostics channel, and emits it on every resolver. */
  publish<Name extends keyof DiagnosticMessages>(name: Name, event: ResolverEvents[Name]): void {
    publish(name, event);
    this.forEach((subscriber) => subscriber.emit(name, event));
  }

  /** Replays the current state to a new subscriber, with the current master as a discovery. */
  replay(
    subscriber: Subscriber,
    { name, to, configEpoch }: SwitchEvent,
    snapshot: TopologySnapshot,
    restrictions: readonly Restriction[],
  ): void {
    if (!this.#all.has(subscriber)) return;
    subscriber.emit('topology', snapshot);
    this.replayRestrictions(subscriber, name, restrictions);
    const phases = Object.freeze({});
    subscriber.emit(
      'switch',
      Object.freeze({
        name,
        from: undefined,
        to,
        reason: 'discovery',
        configEpoch,
        phases,
        lossless: false,
        at: now(),
      }),
    );
  }

  /** Sentinels that are shared with another resolver can have denied a command before the master is known. */
  replayRestrictions(subscriber: Subscriber, name: string, restrictions: readonly Restriction[]): void {
    if (!this.#all.has(subscriber)) return;
    for (const restriction of restrictions)
      subscriber.emit('restricted', Object.freeze({ name, ...restriction, at: now() }));
  }
}
