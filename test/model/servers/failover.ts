import type { Vote } from '../../../packages/core/src/guard/queries.ts';
import { majorityOf } from '../../../packages/core/src/topology/state/consensus.ts';
import { affecting } from '../base/fault-log.ts';
import type { Sentinel } from './sentinel.ts';

type State = 'wait_start' | 'select_slave' | 'send_slaveof_noone' | 'wait_promotion' | 'reconf_slaves';

export type Roles = Pick<Failover, 'leader' | 'master' | 'candidate'>;

/** Simulates `sentinelSelectSlave()`. */
export function selectReplica(sentinel: Sentinel): string | undefined {
  const validMs = sentinel.watchedMaster.isDown ? 5000 : 30_000;
  const eligible = sentinel
    .replicas()
    .filter(({ isUp, priority, infoAgeMs }) => isUp && priority !== 0 && infoAgeMs <= validMs)
    .sort((a, b) => a.priority - b.priority || b.offset - a.offset || (a.runId < b.runId ? -1 : 1));
  return eligible[0]?.address.host;
}

/** A failover, which advances by one state at each tick of its leader. */
export class Failover {
  readonly leader: Sentinel;
  readonly master: string;
  readonly isForced: boolean;
  /** Empty until the leader has chosen. */
  candidate = '';
  state: State = 'wait_start';
  readonly startedAt: number;
  /** Whether the candidate is a former master that has not been demoted. */
  isCandidateMaster = false;
  selectedAt: number = Infinity;
  announcedAt: number = Infinity;
  /** When the client process first read of this failover. */
  knownAt: number = Infinity;
  readonly #epoch: number;
  #since: number;
  readonly #reconfiguredAt = new Map<string, number>();

  constructor(leader: Sentinel, isForced: boolean) {
    this.leader = leader;
    this.master = leader.master;
    this.isForced = isForced;
    this.#epoch = leader.currentEpoch;
    this.startedAt = this.#since = leader.now;
  }

  get isPromoted(): boolean {
    return this.state === 'reconf_slaves';
  }

  advance(): void {
    switch (this.state) {
      case 'wait_start':
        return this.#awaitElection();
      case 'select_slave':
        return this.#select();
      case 'send_slaveof_noone':
        return this.#promote();
      case 'wait_promotion':
        return this.#isOverdue() ? this.#abort('-failover-abort-slave-timeout') : undefined;
      case 'reconf_slaves':
        return this.#reconfigure();
    }
  }

  /** Called when the candidate's `INFO` shows the role `master`. The new config epoch applies from now on. */
  sawPromotion(): void {
    if (this.state !== 'wait_promotion') return;
    this.leader.configEpoch = this.#epoch;
    this.#enter('reconf_slaves');
    this.announcedAt = this.leader.now;
    this.leader.save();
    this.leader.announce('+promoted-slave', this.candidate);
    this.leader.forceHello();
    this.leader.world.observer?.saved?.(this);
  }

  #awaitElection(): void {
    const { now, triedAt, world } = this.leader;
    if (this.isForced || this.#isElected()) {
      this.#enter('select_slave');
      this.leader.announce('+elected-leader');
    } else if (now - triedAt > world.timings.electionMs) this.#abort('-failover-abort-not-elected');
  }

  /** A sentinel votes for the one with the most votes, or for itself if there are none. */
  #isElected(): boolean {
    const { peers, name, world } = this.leader;
    const epoch = this.#epoch;
    const counted = (vote: Vote | undefined): string[] => (vote?.epoch === epoch ? [vote.id] : []);
    const votes = [...peers.values()].flatMap(({ vote }) => counted(vote));
    const votesFor = (id: string): number => votes.filter((one) => one === id).length;
    const [id = name] = [...votes].sort((a, b) => votesFor(b) - votesFor(a));
    votes.push(...counted(this.leader.castVote({ id, epoch })));
    return votesFor(name) >= Math.max(majorityOf(peers.size + 1), world.quorum);
  }

  #select(): void {
    this.candidate = selectReplica(this.leader) ?? '';
    if (!this.candidate) return this.#abort('-failover-abort-no-good-slave');
    const { world } = this.leader;
    this.isCandidateMaster = world.node(this.candidate).isMaster;
    if (this.isCandidateMaster) world.network.faults.note(affecting(this.candidate));
    this.#enter('send_slaveof_noone');
    this.selectedAt = this.leader.now;
    this.leader.announce('+selected-slave', this.candidate);
    this.leader.announce('+failover-state-send-slaveof-noone', this.candidate);
    world.observer?.chosen?.(this);
  }

  #promote(): void {
    const candidate = this.leader.watch(this.candidate);
    if (!candidate.hasLink)
      return this.#isOverdue() ? this.#abort('-failover-abort-slave-timeout') : undefined;
    this.#enter('wait_promotion');
    candidate.send(() => candidate.node.replicate(undefined, this));
    this.leader.announce('+failover-state-wait-promotion', this.candidate);
  }

  /** Points one replica at a time to the new master. The failover ends when all follow, or at its timeout. */
  #reconfigure(): void {
    const { leader, master, candidate } = this;
    const { now, world, nodes } = leader;
    const remaining = [...nodes.values()].filter(({ node: { name }, isDown, replicates }) => {
      const isLate = now - (this.#reconfiguredAt.get(name) ?? now) > world.timings.reconfigureMs;
      return name !== master && name !== candidate && replicates !== candidate && !isDown && !isLate;
    });
    const isOver = remaining.length === 0 || this.#isOverdue();
    for (const one of isOver ? remaining : remaining.slice(0, 1)) {
      if (!one.hasLink || this.#reconfiguredAt.has(one.node.name)) continue;
      this.#reconfiguredAt.set(one.node.name, now);
      one.send(() => one.node.replicate(candidate));
    }
    if (!isOver) return;
    leader.announce(remaining.length === 0 ? '+failover-end' : '+failover-end-for-timeout');
    leader.switchTo(candidate);
  }

  #isOverdue(): boolean {
    return this.leader.now - this.#since > this.leader.world.timings.failoverTimeoutMs;
  }

  #enter(state: State): void {
    this.state = state;
    this.#since = this.leader.now;
  }

  #abort(channel: string): void {
    this.leader.failover = undefined;
    this.leader.announce(channel);
  }
}
