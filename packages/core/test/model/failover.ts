import type { Vote } from '../../src/guard/queries.ts';
import { majorityOf } from '../../src/topology/state/consensus.ts';
import type { FailoverStage } from '../../src/topology/replies/sentinel-messages.ts';
import type { Sentinel } from './sentinel.ts';

type State =
  | 'wait_start'
  | 'select_slave'
  | 'send_slaveof_noone'
  | 'wait_promotion'
  | 'reconf_slaves'
  | 'update_config';

const stages: Readonly<Partial<Record<State, FailoverStage>>> = {
  send_slaveof_noone: 'promoting',
  wait_promotion: 'waiting',
  reconf_slaves: 'promoted',
  update_config: 'promoted',
};

/** Simulates `sentinelSelectSlave()`. Without writes, a random choice replaces the offsets. */
export function selectReplica(sentinel: Sentinel): string | undefined {
  const { setup, random } = sentinel.world;
  const validMs = sentinel.watchedMaster.isDown ? 5000 : 30_000;
  const eligible = sentinel
    .replicas()
    .filter(({ isUp, priority, infoAgeMs }) => isUp && priority !== 0 && infoAgeMs <= validMs)
    .sort((a, b) => a.priority - b.priority || b.offset - a.offset || (a.runId < b.runId ? -1 : 1));
  return (setup.writeEveryMs ? eligible[0] : random.pick(eligible))?.address.host;
}

/** A failover, which advances by one state at each tick of its leader. */
export class Failover {
  readonly leader: Sentinel;
  readonly master: string;
  readonly isForced: boolean;
  /** Empty until the leader has chosen. */
  candidate = '';
  readonly #epoch: number;
  #state: State = 'wait_start';
  #since: number;
  readonly #reconfiguredAt = new Map<string, number>();

  constructor(leader: Sentinel, isForced: boolean) {
    this.leader = leader;
    this.master = leader.master;
    this.isForced = isForced;
    this.#epoch = leader.currentEpoch;
    this.#since = leader.now;
  }

  get isPromoted(): boolean {
    return this.#state === 'reconf_slaves' || this.#state === 'update_config';
  }

  get stage(): FailoverStage | undefined {
    return stages[this.#state];
  }

  advance(): void {
    switch (this.#state) {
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
      case 'update_config':
        return this.leader.switchTo(this.candidate);
    }
  }

  /** Called when the candidate's `INFO` shows the role `master`. The new config epoch applies from now on. */
  sawPromotion(): void {
    if (this.#state !== 'wait_promotion') return;
    this.leader.configEpoch = this.#epoch;
    this.leader.save();
    this.#enter('reconf_slaves');
    this.leader.announce('+promoted-slave', this.candidate);
    this.leader.sayHello();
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
    this.#enter('send_slaveof_noone');
    this.leader.announce('+selected-slave', this.candidate);
    this.leader.announce('+failover-state-send-slaveof-noone', this.candidate);
    this.leader.world.observer?.chosen(this);
  }

  #promote(): void {
    const { leader } = this;
    const { network, observer, trace } = leader.world;
    const { node, hasLink } = leader.watch(this.candidate);
    if (!hasLink) return this.#isOverdue() ? this.#abort('-failover-abort-slave-timeout') : undefined;
    this.#enter('wait_promotion');
    const promote = (): void => {
      trace?.log(node.name, `SLAVEOF NO ONE from ${leader.name}`);
      if (!node.isMaster) observer?.promoted(this);
      node.replicate(undefined);
    };
    network.stream(() => node.state !== 'down' && !leader.reaches(node)).push(() => node.receive(promote));
    leader.announce('+failover-state-wait-promotion', this.candidate);
  }

  /** Points one more replica at the new master. The failover ends when all replicas follow, or at its timeout. */
  #reconfigure(): void {
    const { now, world, nodes } = this.leader;
    for (const [name, { node, hasLink, isDown }] of nodes) {
      if (name === this.master || name === this.candidate || this.#reconfiguredAt.has(name)) continue;
      if (isDown || !hasLink || !this.leader.reaches(node)) continue;
      this.#reconfiguredAt.set(name, now);
      return node.replicate(this.candidate);
    }
    const settled = [...this.#reconfiguredAt.values()].every((at) => now - at >= world.timings.eagerInfoMs);
    if (!settled && !this.#isOverdue()) return;
    this.#enter('update_config');
    this.leader.announce(settled ? '+failover-end' : '+failover-end-for-timeout');
  }

  #isOverdue(): boolean {
    return this.leader.now - this.#since > this.leader.world.timings.failoverTimeoutMs;
  }

  #enter(state: State): void {
    this.#state = state;
    this.#since = this.leader.now;
  }

  #abort(channel: string): void {
    this.leader.failover = undefined;
    this.leader.announce(channel);
  }
}
