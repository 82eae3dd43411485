import { addressKey, formatAddress, type NodeAddress } from '../../../packages/core/src/address.ts';
import {
  majorityOf,
  voters,
  reportingSentinels,
} from '../../../packages/core/src/topology/state/consensus.ts';
import type { PollTarget } from '../../../packages/core/src/topology/polling/poll-targets.ts';
import { recreatedAfterMs } from '../../../packages/core/src/topology/state/selectors.ts';
import type { Follower } from '../../../packages/core/src/topology/state/follower.ts';
import type { NodeRole } from '../../../packages/core/src/topology/replies/node-role.ts';
import type {
  Change,
  Observation,
  Topology,
  Unreachable,
} from '../../../packages/core/src/topology/state/topology.ts';
import { foreignId, foreignMaster } from '../servers/foreign-deployment.ts';
import type { ClientProcess } from '../client/client-process.ts';
import type { Trace } from '../base/trace.ts';
import { HoldChecker } from './holds.ts';
import { otherReports, type RoleReply, type Transition } from './transition.ts';

/** The properties that must hold at all times; see `README.md`. */
export const invariants = [
  'one master',
  'no move without ROLE',
  'holds end',
  'calls in order',
  'nothing after unfollow',
  'epochs only go up',
  'ends on the master',
  'readers stay',
  'final loss is last',
  'writes reach our master',
  'no write after the promotion',
  'no release after the promotion',
  'safeUntil is never late',
  'no move is undone',
  'traffic survives',
  'no write is lost',
  'a write runs once',
  'a refused write has not run',
  'no write without a replica',
  'no read is stale',
  'reads stay in order',
  'only a pause',
  'every write gets a reply',
] as const;
export type Invariant = (typeof invariants)[number];

export class Violation extends Error {
  readonly invariant: Invariant;

  constructor(invariant: Invariant, what: string) {
    super(`${invariant}: ${what}`);
    this.invariant = invariant;
  }
}

/** The maximum age of a `ROLE` reply at a move. */
const freshMs = 250;

/** The error that followers throw on purpose. Any other error is a violation. */
const followerError = new Error('this follower throws');

/** The state of a simulated follower. */
interface Client {
  readonly name: string;
  state: 'joining' | 'following' | 'left';
  master: NodeAddress | undefined;
  held: boolean;
  /** Whether the client's next call throws. */
  throws: boolean;
}

/** Checks each transition and follower call against the invariants, and records the first violation. */
export class InvariantChecker {
  readonly #trace: Trace | undefined;
  readonly #clients: Client[] = [];
  readonly #roleReplies = new Map<string, RoleReply>();
  readonly #holds: HoldChecker;
  #violation: Violation | undefined;

  constructor(trace: Trace | undefined, process?: ClientProcess) {
    this.#trace = trace;
    this.#holds = new HoldChecker(this.#roleReplies, process, (what) => this.fail('holds end', what));
  }

  get violation(): Violation | undefined {
    return this.#violation;
  }

  fail(invariant: Invariant, what: string): void {
    if (this.#violation === undefined) this.#trace?.log('!', `${invariant}: ${what}`);
    this.#violation ??= new Violation(invariant, what);
  }

  checkTransition(transition: Transition): void {
    const { observation, changes, now } = transition;
    this.#logTransition(transition);
    if (observation.type === 'role') {
      const { address, role, askedAt = -Infinity } = observation;
      this.#roleReplies.set(addressKey(address), {
        kind: role.kind,
        linkedTo: linkedTo(role),
        askedAt,
        at: now,
      });
    }
    for (const change of changes) if (change.type === 'move') this.#checkMove(change, now);
    this.#checkChain(transition);
    this.#checkEpoch(transition);
    this.#holds.check(transition);
    this.#checkReaders(transition);
    this.#checkLoss(transition);
    this.#checkWriteTarget(transition);
  }

  /** To be called when the changes that led to this topology have been applied. */
  checkFollowers(topology: Topology): void {
    for (const client of this.#clients) if (client.state === 'following') this.#checkClient(client, topology);
  }

  /** The master must be polled, no node may be polled twice, and the next deadline must be in the future. */
  checkPollTargets(t: Topology, targets: readonly PollTarget[], deadline: number, now: number): void {
    const keys = targets.map(({ address }) => addressKey(address));
    if (new Set(keys).size !== keys.length)
      this.fail('ends on the master', `polled twice: ${keys.join(' ')}`);
    if (t.master && !keys.includes(addressKey(t.master)))
      this.fail('ends on the master', 'the master is not polled');
    if (deadline <= now) this.fail('holds end', `a timer for ${deadline} at ${now}`);
  }

  client(name: string): {
    readonly follower: Follower;
    joined(topology: Topology | undefined): void;
    left(): void;
  } {
    const client: Client = { name, state: 'joining', master: undefined, held: false, throws: false };
    this.#clients.push(client);
    const call = (what: string, isInOrder: boolean, then: () => void): void => {
      this.#trace?.log(name, what);
      if (client.state === 'left') this.fail('nothing after unfollow', `${name} received ${what}`);
      if (!isInOrder)
        this.fail('calls in order', `${name} received ${what}, ${client.held ? '' : 'not '}held`);
      then();
      if (!client.throws) return;
      client.throws = false;
      throw followerError;
    };
    const setHeld = (held: boolean): void => void (client.held = held);
    return {
      follower: {
        hold: (reason) => call(`hold (${reason})`, !client.held, () => setHeld(true)),
        release: (reason) => call(`release (${reason})`, client.held, () => setHeld(false)),
        move: (to, reason) =>
          call(`move to ${formatAddress(to)} (${reason})`, true, () => {
            setHeld(false);
            client.master = to;
          }),
      },
      joined: (topology) => {
        if (client.state === 'joining')
          Object.assign(client, { state: 'following', master: topology?.master });
      },
      left: () => void (client.state = 'left'),
    };
  }

  letThrow(): void {
    for (const client of this.#clients) client.throws = true;
  }

  /** To be called with each exception that the resolver has caught. */
  threw(error: unknown): void {
    if (error !== followerError) this.fail('calls in order', `the resolver caught ${String(error)}`);
  }

  #logTransition({ observation, changes, after }: Transition): void {
    if (this.#trace === undefined) return;
    const logged = changes.filter(({ type }) => type !== 'ask' && type !== 'fault');
    if (observation.type === 'tick' && logged.length === 0) return;
    this.#trace.log('resolver', `← ${formatObservation(observation)}`);
    for (const change of logged) this.#trace.log('resolver', `→ ${formatChange(change)}`);
    if (logged.length > 0) this.#trace.log('resolver', `  config epoch ${after.configEpoch}`);
  }

  #checkMove({ to }: Extract<Change, { type: 'move' }>, now: number): void {
    const reply = this.#roleReplies.get(addressKey(to));
    if (reply?.kind === 'master' && now - reply.at <= freshMs) return;
    const lastReply = reply ? `reported ${reply.kind} ${now - reply.at} ms ago` : 'was never polled';
    this.fail('no move without ROLE', `${formatAddress(to)} ${lastReply}`);
  }

  /** A move starts where the last one ended, and a transition has at most one. */
  #checkChain({ before, after, changes }: Transition): void {
    const keyOf = (address: NodeAddress | undefined): string => (address ? addressKey(address) : '-');
    const moves = changes.filter((change) => change.type === 'move');
    let at = keyOf(before.master);
    for (const { from, to } of moves) {
      if (keyOf(from) !== at || keyOf(to) === at)
        this.fail('one master', `${keyOf(from)} → ${keyOf(to)} at ${at}`);
      at = keyOf(to);
    }
    if (moves.length > 1) this.fail('one master', `${moves.length} moves at once`);
    if (at !== keyOf(after.master))
      this.fail('one master', `${keyOf(after.master)} without a move from ${at}`);
  }

  #checkEpoch(transition: Transition): void {
    const { before, after } = transition;
    if (after.configEpoch >= before.configEpoch || this.#wasRecreated(transition)) return;
    // One observation may bring both the majority's view of the old master and a new master.
    const faults = [before.master, after.master].map((master) => this.#whyNoReset(master, after));
    if (faults.every((fault) => fault !== undefined))
      this.fail('epochs only go up', `${before.configEpoch} → ${after.configEpoch} ${faults.join(', ')}`);
  }

  /** The master has stayed down, and all reachable sentinels report another one. */
  #wasRecreated({ before, after, now }: Transition): boolean {
    const gone = before.master && this.#roleReplies.get(addressKey(before.master));
    const { master } = after;
    const named = reportingSentinels(after.sentinels).map(
      ([, report]) => report.master && addressKey(report.master),
    );
    const isUnanimous = master !== undefined && named.every((one) => one === addressKey(master));
    const { downAt = now } = before;
    return gone?.kind === 'unreachable' && now - downAt >= recreatedAfterMs && isUnanimous;
  }

  #whyNoReset(master: NodeAddress | undefined, { sentinels }: Topology): string | undefined {
    const key = master && addressKey(master);
    const supporters = reportingSentinels(sentinels).filter(
      ([, { master: named }]) => named && addressKey(named) === key,
    );
    if (supporters.length < majorityOf(voters(sentinels).length))
      return `with only ${supporters.length} sentinels`;
    const isConfirmed = key !== undefined && this.#roleReplies.get(key)?.kind === 'master';
    return isConfirmed ? undefined : 'without ROLE';
  }

  /** Readers stay on a replica that is linked to the master. */
  #checkReaders({ after }: Transition): void {
    for (const address of after.unfit) {
      const master = after.master && addressKey(after.master);
      if (
        master &&
        master !== addressKey(address) &&
        this.#roleReplies.get(addressKey(address))?.linkedTo === master
      )
        this.fail('readers stay', `${formatAddress(address)} is marked as unusable`);
    }
  }

  /** Traffic goes neither to another deployment nor to a master that a majority has replaced. */
  #checkWriteTarget({ after }: Transition): void {
    const { master, masterInstance, sentinels, configEpoch, hold, settings } = after;
    const isMisled = reportingSentinels(sentinels).some(
      ([, report]) => report.master?.host === foreignMaster,
    );
    if (isMisled || masterInstance?.runId === foreignId)
      return this.fail('writes reach our master', 'a server of another deployment was accepted');
    if (master === undefined || hold || settings.holdTimeoutMs === undefined) return;
    const newer = otherReports(after).filter((report) => report.configEpoch > configEpoch);
    const votes = newer.map(
      (report) => newer.filter((one) => one.master?.host === report.master?.host).length,
    );
    if (Math.max(0, ...votes) >= majorityOf(voters(sentinels).length))
      this.fail('writes reach our master', `a majority has replaced ${formatAddress(master)}`);
  }

  /** No `loss` follows the final one. */
  #checkLoss({ before, changes }: Transition): void {
    const isOver = before.masterChange?.loss?.isFinal === true;
    const isMoved = changes.some(({ type }) => type === 'move');
    // A restart is reported separately, from the master to itself.
    const loss = changes
      .filter((change) => change.type === 'loss')
      .find(({ from, to }) => addressKey(from) !== addressKey(to));
    if (loss && isOver && !isMoved)
      this.fail('final loss is last', `${loss.loss.bytes ?? 'unknown'} after the final event`);
  }

  #checkClient(client: Client, { master, hold }: Topology): void {
    const isThere = (client.master && addressKey(client.master)) === (master && addressKey(master));
    // A client that joins before the first discovery starts on the discovered master.
    if (client.master === undefined) client.master = master;
    else if (!isThere) this.fail('one master', `${client.name} is on ${formatAddress(client.master)}`);
    if (client.held !== (hold !== undefined)) {
      this.fail('calls in order', `${client.name} is ${client.held ? '' : 'not '}held`);
    }
  }
}

function linkedTo(role: NodeRole | Unreachable): string | undefined {
  return role.kind === 'replica' && role.linkUp && role.of ? addressKey(role.of) : undefined;
}

function formatObservation(observation: Observation): string {
  switch (observation.type) {
    case 'sentinel':
      return `${observation.sentinel} ${observation.view.state}`;
    case 'forgotten':
      return `${observation.sentinel} forgotten`;
    case 'report': {
      const { master, configEpoch, leading, failover } = observation.report;
      const leads = leading
        ? `, leads ${failover ? `${failover.candidate.host} ${failover.stage}` : ''}`
        : '';
      return `${observation.sentinel} reports ${master?.host ?? 'none'} @${configEpoch}${leads}`;
    }
    case 'notice': {
      const { notice } = observation;
      const candidate = notice.kind === 'failover' ? ` ${notice.candidate.host} ${notice.stage}` : '';
      return `${observation.sentinel} ${notice.kind}${candidate}`;
    }
    case 'role': {
      const of = observation.role.kind === 'replica' ? ` of ${observation.role.of?.host ?? 'none'}` : '';
      return `${observation.address.host} is ${observation.role.kind}${of}`;
    }
    case 'name-moved':
      return `${observation.name.host} has left ${observation.former.host}`;
    case 'suspect':
      return `suspects ${observation.address.host}`;
    case 'lacks-replicas':
      return `${observation.address.host} lacks replicas`;
    case 'readers':
      return `read from: ${observation.nodes.map(({ host }) => host).join(', ')}`;
    case 'restriction':
      return `${observation.restriction.server} denies ${observation.restriction.command}`;
    case 'confirms-by-offsets':
    case 'tick':
      return 'tick';
  }
}

function formatChange(change: Change): string {
  switch (change.type) {
    case 'hold':
    case 'release':
      return `${change.type} (${change.reason})`;
    case 'move':
      return `move ${change.from?.host ?? '-'} → ${change.to.host} (${change.reason})`;
    case 'stale-master':
      return `${change.address.host} is stale`;
    case 'loss':
      return `${change.loss.bytes ?? 'unknown'} bytes only at ${change.from.host}`;
    case 'minority':
      return change.minority ? 'minority' : 'majority back';
    case 'restricted':
      return `${change.restriction.command} is denied`;
    case 'reconnect':
    case 'ask':
    case 'fault':
      return change.type;
  }
}
