import { sameAddress, type NodeAddress } from '../address.ts';
import { after, deadline, now } from '../clock.ts';
import { publish } from '../diagnostics.ts';
import { asSwitchmasterError, type SwitchmasterError } from '../errors.ts';
import { Guard } from '../guard/guard.ts';
import { nodeToTry, whyNoneNamed } from '../judgement/attempt.ts';
import { nextDeadline } from '../judgement/decisions.ts';
import { watchList } from '../judgement/watch-list.ts';
import { diagnose, explain, isHopeless } from '../judgement/diagnosis.ts';
import { placesToRead, type PlacesToRead } from '../judgement/replicas.ts';
import { toEvent, type ChangeEvents, type ResolverEvents, type SwitchEvent } from '../judgement/events.ts';
import { foretellsPromotion, finishWithinMs } from '../judgement/coming-promotion.ts';
import type { FollowerCall } from '../judgement/follower.ts';
import { nextHoldAt } from '../judgement/holding.ts';
import { isSameTopology, looksSame, snapshot, type TopologySnapshot } from '../judgement/snapshot.ts';
import { step } from '../judgement/step.ts';
import { emptyTopology, type Change, type Observation, type Topology } from '../judgement/topology.ts';
import type { Useless } from '../nodes/node-watch.ts';
import { NodeWatches } from '../nodes/node-watches.ts';
import type { GuardSettings } from '../guard/options.ts';
import { Readers } from '../nodes/readers.ts';
import { Access } from '../wire/access.ts';
import { endpointAt, type Endpoint } from '../wire/dial.ts';
import { FailoverTrace } from './failover-trace.ts';
import type { CheckedResolverOptions } from '../options/deployment.ts';
import { planHold } from './due-holds.ts';
import { watchKey } from './same-options.ts';
import type { Authority } from './authority.ts';
import { expectPromotion, unreadMs, watchTurns } from './turns.ts';

/** The calls of a watch to each of its resolvers. */
export interface WatchMember {
  /** For its followers. */
  command(call: FollowerCall): void;
  /** See {@link Follower.prepare}. */
  prepare(finishWithinMs: number): void;
  /** For its listeners. */
  tell<Name extends keyof ResolverEvents>(name: Name, event: ResolverEvents[Name]): void;
  /** A node could not be asked for its role. */
  unreachable(error: Error): void;
  /** Sockets that clients have to this node may be of no use. */
  useless(address: NodeAddress, why: Useless): void;
  /** An observation was judged, so waiting calls check their condition again. */
  judged(): void;
}

/**
 * Watches one master: every observation is judged by `step` and acted upon, once for all resolvers that would judge
 * alike. A thousand of them cost a failover no more than one.
 */
export class MasterWatch {
  readonly #options: CheckedResolverOptions;
  readonly #authority: Authority;
  readonly #members = new Set<WatchMember>();
  readonly #watches: NodeWatches;
  readonly #guard: Guard | undefined;
  /** The connections that were handed out to read from replicas. */
  readonly readers: Readers = new Readers((nodes) => this.observe({ type: 'readers', nodes }));
  /** All nodes give a user the same rights. */
  readonly #access = new Access((restriction) => this.observe({ type: 'restriction', restriction }));
  readonly #trace = new FailoverTrace();
  readonly #inbox: Observation[] = [];
  readonly #leave: () => void;
  readonly #forget: () => void;
  readonly #unwatchTurns: () => void;
  #topology: Topology;
  #snapshot: TopologySnapshot;
  /** The hold in force, for resolvers that join during it. */
  #hold: FollowerCall | undefined;
  #lastSwitch: SwitchEvent | undefined;
  readonly #look = (): void => this.observe({ type: 'tick' });
  #cancelDeadline: () => void = () => {};
  #closed = false;

  /** The watch for such options, shared if there is one. It ends when the last member has left. */
  static of(authority: Authority, options: CheckedResolverOptions): MasterWatch {
    authority.assertOpen();
    const known = watchesOf.get(authority) ?? new Map<string, MasterWatch>();
    watchesOf.set(authority, known);
    const key = watchKey(options);
    const watch = known.get(key) ?? new MasterWatch(authority, options, () => known.delete(key));
    known.set(key, watch);
    return watch;
  }

  private constructor(authority: Authority, options: CheckedResolverOptions, forget: () => void) {
    const { name } = options;
    this.#options = options;
    this.#authority = authority;
    const settings = { ...options.settings, minorityAfterMs: authority.outOfSightAfterMs };
    this.#topology = emptyTopology(settings, now());
    this.#snapshot = snapshot(name, this.#topology);
    this.#watches = new NodeWatches(
      (address) => this.endpoint(address),
      options.roleIntervalMs,
      (address, role, place) => {
        if (role.kind === 'unreachable') this.#forEach((member) => member.unreachable(role.error));
        this.observe({ type: 'role', address, role, place });
      },
      (address, why) => this.#forEach((member) => member.useless(address, why)),
    );
    this.#forget = forget;
    this.#guard = options.guard && this.#post(options.guard);
    this.#unwatchTurns = watchTurns();
    this.#leave = authority.join({
      name,
      observe: (seen) => this.observe(seen.type === 'notice' ? { ...seen, lateMs: unreadMs() } : seen),
      isMasterUp: () => this.#topology.verified,
      fail: (error) => this.#fail(error),
    });
  }

  get snapshot(): TopologySnapshot {
    return this.#snapshot;
  }

  /** Passes all news to a member until it leaves. The member learns of the present master in a microtask. */
  join(member: WatchMember): () => void {
    this.#members.add(member);
    if (this.#hold) member.command(this.#hold);
    const known = this.#lastSwitch;
    if (known) queueMicrotask(() => this.#introduce(member, known));
    return () => {
      this.#members.delete(member);
      if (this.#members.size === 0) this.#close();
    };
  }

  /** Everything that happens comes through here: judged by `step`, then acted upon. */
  observe(observation: Observation): void {
    this.#inbox.push(observation);
    // A follower or listener may cause the next observation, which waits until this one is dealt with.
    if (this.#inbox.length > 1) return;
    for (let next = this.#inbox[0]; next; next = this.#inbox[0]) {
      try {
        if (!this.#closed) this.#judge(next);
      } catch (error) {
        // After an unexpected error the resolver has to go on.
        this.#fail(error);
      }
      this.#inbox.shift();
    }
  }

  /** Whether this node is the master, and traffic flows. */
  isOpen(address: NodeAddress): boolean {
    const { master, verified, hold } = this.#topology;
    return master !== undefined && sameAddress(master, address) && verified && !hold;
  }

  /** The master if traffic may go there now. Throws where waiting for it is pointless. */
  openMaster(): NodeAddress | undefined {
    const { master } = this.#topology;
    if (master) return this.isOpen(master) ? this.#snapshot.master : undefined;
    const diagnosis = this.diagnose();
    if (isHopeless(this.#topology, diagnosis)) throw diagnosis;
    return undefined;
  }

  nodeToTry(): NodeAddress | undefined {
    return nodeToTry(this.#topology, now());
  }

  whyNoneNamed(): SwitchmasterError | undefined {
    return whyNoneNamed(this.#options.name, this.#topology);
  }

  explain(address: NodeAddress, error: SwitchmasterError): SwitchmasterError {
    return explain(this.#options.name, this.#topology, address, error);
  }

  placesToRead(): PlacesToRead {
    return placesToRead(this.#topology);
  }

  /** Each member dials with its own options, since members may check certificates differently. */
  endpoint(address: NodeAddress, { node }: Pick<CheckedResolverOptions, 'node'> = this.#options): Endpoint {
    const endpoint = endpointAt(address, 'node', node, this.#options, this.#access);
    return this.#authority.complete?.(endpoint) ?? endpoint;
  }

  diagnose(): SwitchmasterError {
    return diagnose(this.#options.name, this.#topology);
  }

  #judge(observation: Observation): void {
    const at = now();
    const before = this.#topology;
    const [topology, changes] = step(before, observation, at);
    this.#topology = topology;
    this.#watches.set(watchList(topology, at));
    this.#wakeAt(nextDeadline(topology, at), at);
    if (!looksSame(topology, before)) this.#refreshSnapshot();
    for (const change of changes) this.#act(change, at);
    if (topology.settings.holdTimeoutMs !== undefined && foretellsPromotion(observation)) expectPromotion();
    const withinMs = finishWithinMs(topology, observation);
    if (withinMs !== undefined) this.#forEach((member) => member.prepare(withinMs));
    this.#guard?.look(topology, observation);
    this.#forEach((member) => member.judged());
  }

  #act(change: Change, at: number): void {
    if (change.type === 'ask') return this.#authority.ask(this.#options.name, change.sentinel);
    if (change.type === 'fault') return this.#fail(this.diagnose());
    if (change.type === 'hold' || change.type === 'release') this.#command(change);
    // Followers have nothing to leave when the first master is found.
    if (change.type === 'move' && change.from) this.#command(change);
    const told = toEvent(change, this.#options.name, this.#topology.configEpoch, at);
    if (told.type === 'switch') this.#lastSwitch = told.event;
    this.#trace.tell(told);
    this.#announce(told);
  }

  #command(call: FollowerCall): void {
    this.#hold = call.type === 'hold' ? call : undefined;
    this.#forEach((member) => member.command(call));
  }

  #announce<Name extends keyof ChangeEvents>(told: { type: Name; event: ResolverEvents[Name] }): void {
    publish(told.type, told.event);
    this.#forEach((member) => member.tell(told.type, told.event));
  }

  /** For a new member the master was just found, and there was none before it. */
  #introduce(member: WatchMember, { name, to, configEpoch }: SwitchEvent): void {
    if (!this.#members.has(member)) return;
    const phases = Object.freeze({});
    member.tell('topology', this.#snapshot);
    for (const restriction of this.#topology.restrictions)
      member.tell('restricted', Object.freeze({ name, ...restriction, at: now() }));
    member.tell(
      'switch',
      Object.freeze({ name, from: undefined, to, reason: 'discovery', configEpoch, phases, at: now() }),
    );
  }

  #refreshSnapshot(): void {
    const fresh = snapshot(this.#options.name, this.#topology);
    const isNews = !isSameTopology(fresh, this.#snapshot);
    this.#snapshot = fresh;
    if (isNews) this.#forEach((member) => member.tell('topology', fresh));
  }

  #wakeAt(due: number, at: number): void {
    this.#cancelDeadline();
    const holdAt = this.#closed ? Infinity : nextHoldAt(this.#topology);
    planHold(this.#look, holdAt);
    if (due === Infinity || this.#closed) return;
    // A hold must not be late, so its timer does not wait for sockets to be read.
    const wait = due === holdAt ? after : deadline;
    this.#cancelDeadline = wait(Math.ceil(due - at), this.#look);
  }

  #post(settings: GuardSettings): Guard {
    return new Guard({
      name: this.#options.name,
      settings,
      sentinels: () => this.#topology.sentinels,
      request: (sentinel, commands) => this.#authority.request(sentinel, commands),
      endpoint: (address) => this.endpoint(address),
      tell: (event) => {
        publish('guard', event);
        this.#forEach((member) => member.tell('guard', event));
      },
      fail: (error) => this.#fail(error),
    });
  }

  #fail(error: unknown): void {
    const failure = asSwitchmasterError(error, 'PROTOCOL_ERROR');
    this.#forEach((member) => member.tell('error', failure));
  }

  #forEach(act: (member: WatchMember) => void): void {
    for (const member of [...this.#members]) {
      // A member that was called before may have made this one leave.
      if (this.#members.has(member)) act(member);
    }
  }

  #close(): void {
    this.#closed = true;
    this.#cancelDeadline();
    planHold(this.#look, Infinity);
    this.#watches.close();
    this.#guard?.close();
    this.#trace.close();
    this.#unwatchTurns();
    this.#leave();
    this.#forget();
  }
}

/** The watches that can be shared, by {@link watchKey}. */
const watchesOf = new WeakMap<Authority, Map<string, MasterWatch>>();
