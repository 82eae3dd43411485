import { EventEmitter } from 'node:events';
import {
  SwitchmasterError,
  type ConnectOptions,
  type FailoverPhases,
  type Follower,
  type HoldReason,
  type MoveReason,
  type NodeAddress,
  type Resolver,
  type TopologySnapshot,
} from '@switchmaster/core';
import { defaultInternals, resolverBrand } from '@switchmaster/core/internal';
import { clock } from '../time.ts';
import type { SteppedConnection } from './stepped-connection.ts';
import type { Node } from './node.ts';

export interface Move {
  readonly reason: MoveReason;
  readonly phases: FailoverPhases;
  /** Whether the new master has every write that was acknowledged before the hold. */
  readonly lossless: boolean;
}

interface Dial {
  readonly options: ConnectOptions;
  readonly accept: () => void;
  readonly refuse: (error: Error) => void;
}

type Listener = (event: unknown) => void;

/** How long after the first event of a failover a promotion is expected. */
export const failoverWindowMs = 400;

function closedError(): SwitchmasterError {
  return new SwitchmasterError('CLOSED', 'The resolver is closed.');
}

/** The part of `Resolver` that the engine and the adapters use. It reports only what a fault makes it report. */
export class ScriptedResolver {
  readonly name = 'explorer';
  /** The master as the clients know it, which lags behind a promotion. */
  announced: Node;
  isHeld = false;
  lacksReplicas = false;
  /** Until this time, a replica has to confirm each write. */
  confirmUntil: number = -Infinity;
  /** When the next check of the master's role is due. */
  roleCheckDueAt: number = Infinity;
  partBytes: number | undefined;
  /** How many connection attempts a crashed master has refused. */
  refusedDials = 0;
  readonly #open: (role: ConnectOptions['role']) => SteppedConnection;
  readonly #events = new EventEmitter();
  readonly #followers = new Set<Follower>();
  readonly #dials = new Set<Dial>();
  #safeUntil = Infinity;
  #holdReason: HoldReason | undefined;
  #epoch = 0;
  #isSuspecting = false;
  /** Set when the resolver is closed. */
  #lastTopology: TopologySnapshot | undefined;

  constructor(master: Node, open: (role: ConnectOptions['role']) => SteppedConnection) {
    this.announced = master;
    this.#open = open;
  }

  get asResolver(): Resolver {
    return this as unknown as Resolver;
  }

  get isClosed(): boolean {
    return this.#lastTopology !== undefined;
  }

  /** Whether a client still follows the master, or waits for a connection. */
  get isInUse(): boolean {
    return this.#followers.size > 0 || this.#dials.size > 0;
  }

  /** The leader's first event of a failover has arrived. */
  warn(): void {
    if (this.isClosed) return;
    this.confirmUntil = Math.max(this.confirmUntil, clock.now + failoverWindowMs);
  }

  /** `safeUntil` is the earliest time of the promotion, if one is to come. */
  hold(reason: HoldReason, safeUntil: number = Infinity): void {
    if (this.isClosed) return;
    this.#safeUntil = safeUntil;
    if (safeUntil !== Infinity) this.confirmUntil = Infinity;
    this.#holdReason = reason;
    if (this.isHeld) return;
    this.isHeld = true;
    for (const follower of this.#currentFollowers()) follower.hold(reason);
    this.publish();
  }

  release(): void {
    if (this.isClosed) return;
    this.confirmUntil = -Infinity;
    if (this.isHeld) this.#endHold((follower) => follower.release('aborted'));
  }

  move(to: Node, { reason, phases, lossless }: Move): void {
    if (this.isClosed) return;
    const from = this.announced.address;
    this.announced = to;
    this.#epoch++;
    this.#endHold((follower) => follower.move(to.address, reason));
    const { name, configEpoch } = this.topology;
    const position = to.former && { id: to.former.name, offset: to.inherited };
    const verdict = {
      lossless,
      [Symbol.for('switchmaster.keeps-checked-writes')]: lossless,
      [Symbol.for('switchmaster.promotion')]: { position, hasOldMasterSurvived: false },
    };
    this.#events.emit('switch', { name, from, to: to.address, reason, configEpoch, phases, ...verdict });
  }

  publish(): void {
    this.#events.emit('topology', this.topology);
  }

  close(): void {
    this.#lastTopology = { ...this.topology, phase: 'closed' };
    this.#followers.clear();
    for (const { refuse } of [...this.#dials]) refuse(closedError());
    this.publish();
    this.#events.removeAllListeners();
  }

  /** Adds what the resolver can do next: end a connection attempt, or react to a refused write. */
  addActions(actions: (() => void)[]): void {
    if (this.#isSuspecting && this.lacksReplicas && !this.isHeld)
      actions.push(() => this.hold('few-replicas'));
    for (const { options, accept, refuse } of this.#dials) {
      const mayRead = options.readOnly === true && this.#allowsReads;
      if (options.role === 'replica' || this.#isVerified || mayRead) actions.push(accept);
      else if (options.attempt && this.announced.state === 'crashed')
        actions.push(() => {
          this.refusedDials++;
          refuse(new SwitchmasterError('MASTER_UNREACHABLE', 'The master refuses connections.'));
        });
    }
  }

  get topology(): TopologySnapshot {
    if (this.#lastTopology) return this.#lastTopology;
    return {
      name: this.name,
      phase: this.isHeld ? 'holding' : 'following',
      master: this.announced.address,
      verified: this.#isVerified,
      lacksReplicas: this.lacksReplicas,
      configEpoch: this.#epoch,
      replicas: [],
      sentinels: [{}],
    } as unknown as TopologySnapshot;
  }

  on(name: string, listener: Listener): () => void {
    this.#events.on(name, listener);
    return () => this.off(name, listener);
  }

  off(name: string, listener: Listener): void {
    this.#events.off(name, listener);
  }

  follow(follower: Follower): () => void {
    if (this.isClosed) throw closedError();
    let isActive = true;
    queueMicrotask(() => {
      if (!isActive || this.isClosed) return;
      this.#followers.add(follower);
      if (this.isHeld) follower.hold('failover');
    });
    return () => {
      isActive = false;
      this.#followers.delete(follower);
    };
  }

  connect(options: ConnectOptions = {}): Promise<SteppedConnection> {
    if (this.isClosed) return Promise.reject(closedError());
    return new Promise((resolve, reject) => {
      const dial: Dial = {
        options,
        accept: () => void (this.#dials.delete(dial) && resolve(this.#open(options.role))),
        refuse: (error) => void (this.#dials.delete(dial) && reject(error)),
      };
      this.#dials.add(dial);
      options.signal?.addEventListener('abort', () =>
        dial.refuse(new SwitchmasterError('TIMED_OUT', 'There is no master.')),
      );
    });
  }

  suspect(): void {
    this.#isSuspecting = this.lacksReplicas;
  }

  diagnose(): SwitchmasterError | undefined {
    return this.#lastTopology && closedError();
  }

  replicas(): [] {
    return [];
  }

  mapAddress(address: NodeAddress): NodeAddress {
    return address;
  }

  get #allowsReads(): boolean {
    return this.#holdReason === 'few-replicas' && this.announced.state === 'up';
  }

  get #isVerified(): boolean {
    return !this.isHeld && this.announced.state === 'up';
  }

  #endHold(notify: (follower: Follower) => void): void {
    this.isHeld = false;
    this.#safeUntil = Infinity;
    this.confirmUntil = -Infinity;
    this.#holdReason = undefined;
    for (const follower of this.#currentFollowers()) notify(follower);
    this.publish();
  }

  *#currentFollowers(): Iterable<Follower> {
    for (const follower of [...this.#followers]) if (this.#followers.has(follower)) yield follower;
  }

  static {
    Object.defineProperty(this.prototype, resolverBrand, {
      get(this: ScriptedResolver): typeof defaultInternals {
        return {
          ...defaultInternals,
          safeUntil: () => performance.timeOrigin + this.#safeUntil,
          confirmUntil: () => performance.timeOrigin + this.confirmUntil,
          roleCheckDueAt: () => performance.timeOrigin + this.roleCheckDueAt,
          allowsReads: () => this.#allowsReads,
          partBytes: this.partBytes,
        };
      },
    });
  }
}
