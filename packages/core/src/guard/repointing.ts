import { sameAddress, type NodeAddress } from '../address.ts';
import { after, now } from '../clock.ts';
import { openNode } from '../nodes/node.ts';
import { createCloseController } from '../waiters.ts';
import type { Connection } from '../wire/connection.ts';
import { isDead } from './leader-choice.ts';
import { decodePause } from './pause.ts';
import { isFresh } from './preconditions.ts';
import { probe } from './probe.ts';
import { parseSentinelState, parseVote, queryInfo, sentinelQueries, type SentinelState } from './queries.ts';
import {
  allFollow,
  mayRepoint,
  replacementElection,
  type Election,
  type PromotionInfo,
} from './repointing-rules.ts';
import type { GuardContext } from './types.ts';

/*
 * With `min-replicas-to-write`, a new master refuses writes until Sentinel has noticed the promotion and reconfigured
 * another replica, which takes a second. After a crash, the guard sends that `REPLICAOF` at once.
 *
 * The new master then accepts writes that only the leader's failover protects. If the leader is lost and the old master
 * restarts, the other sentinels undo the promotion after eight seconds. So the guard then has another
 * sentinel repeat the failover.
 */

/** A promotion that the sentinels have not announced yet. */
export interface Promotion {
  readonly from: NodeAddress;
  readonly to: NodeAddress;
  readonly leader: string;
  /** When the outage began. */
  readonly since: number;
}

/** How long to wait for an unreachable leader. A working one announces a promotion in little more than a second. */
const announcementMs = 2500;
const checkIntervalMs = 250;
const checkForMs = 10_000;

/** Points the other replicas at a promoted one. After any error, such as `NOPERM`, Sentinel does so as usual. */
export class Repointing {
  readonly #context: GuardContext;
  readonly #promotion: Promotion;
  readonly #closing = createCloseController();
  readonly #startedAt = now();
  #cancel: () => void = () => {};

  constructor(context: GuardContext, promotion: Promotion) {
    this.#context = context;
    this.#promotion = promotion;
    // The checks run in any case, because another guard may have repointed the replicas.
    void this.#repoint()
      .catch(() => {})
      .then(() => this.#scheduleCheck());
  }

  close(): void {
    this.#closing.abort();
    this.#cancel();
  }

  async #repoint(): Promise<void> {
    const { from, to, leader } = this.#promotion;
    const state = await this.#querySentinel(leader);
    if (!state.isFailingOver || state.hidden > 0 || decodePause(state.downAfterMs)) return;
    const { connections, ...info } = await this.#queryNodes(state);
    const oldMaster = await probe(this.#context.endpoint(from), this.#closing.signal);
    if (!isFresh(state, now()) || !mayRepoint(oldMaster, info)) return;
    // Never reconnect here. Sentinel closes these connections when it changes a node's role, which stops a late command.
    await Promise.all(connections.map((one) => one.request('REPLICAOF', to.host, to.port)));
  }

  #scheduleCheck(): void {
    if (now() > this.#startedAt + checkForMs || this.#closing.signal.aborted) return this.close();
    this.#cancel = after(checkIntervalMs, () => {
      void this.#ensureAnnouncement()
        .catch(() => false)
        .then((isDone) => (isDone ? this.close() : this.#scheduleCheck()));
    });
  }

  /** Returns whether nothing is left to do. */
  async #ensureAnnouncement(): Promise<boolean> {
    const { from, leader } = this.#promotion;
    const replies = await this.#querySentinels();
    if ([...replies.values()].some(({ master }) => master && !sameAddress(master, from))) return true;
    const view = this.#context.sentinels().get(leader);
    const isLeaderKnown = replies.has(leader) || (view !== undefined && isDead(view));
    if (!isLeaderKnown && now() < this.#startedAt + announcementMs) return false;
    const election = replacementElection(from, this.#context.sentinels(), replies);
    const state = election && replies.get(election.key);
    if (!state || decodePause(state.downAfterMs)) return false;
    const { connections, ...info } = await this.#queryNodes(state);
    for (const connection of connections) connection.destroy();
    if (!allFollow(info)) return false;
    if (!(await this.#elect(election, [...replies.keys()])) || !isFresh(state, now())) return false;
    await this.#context.request(election.key, [['SENTINEL', 'FAILOVER', this.#context.name]]);
    this.#emitOrder(election.key);
    return false;
  }

  async #elect({ id, epoch, votesNeeded }: Election, voters: readonly string[]): Promise<boolean> {
    const { host, port } = this.#promotion.from;
    const query = ['SENTINEL', 'IS-MASTER-DOWN-BY-ADDR', host, port, epoch, id];
    const replies = await Promise.all(voters.map((sentinel) => this.#context.request(sentinel, [query])));
    const votes = replies.map(([reply = null]) => parseVote(reply));
    return votes.filter((vote) => vote?.id === id && vote.epoch >= epoch).length >= votesNeeded;
  }

  #emitOrder(leader: string): void {
    const { name } = this.#context;
    const sentinel = this.#context.sentinels().get(leader)?.address;
    const { from: master, since } = this.#promotion;
    const lostForMs = now() - since;
    this.#context.emit(
      Object.freeze({ name, master, action: 'order', reason: undefined, sentinel, lostForMs, at: now() }),
    );
  }

  async #querySentinels(): Promise<Map<string, SentinelState>> {
    const connected = [...this.#context.sentinels()].filter(([, { state }]) => state === 'connected');
    return new Map(
      await Promise.all(connected.map(async ([key]) => [key, await this.#querySentinel(key)] as const)),
    );
  }

  async #querySentinel(sentinel: string): Promise<SentinelState> {
    const queriedAt = now();
    const replies = await this.#context.request(
      sentinel,
      sentinelQueries(this.#context.name, this.#promotion.from),
    );
    return parseSentinelState(replies, queriedAt, now());
  }

  /** `connections` are those to the other replicas. They are still open. */
  async #queryNodes({ replicas }: SentinelState): Promise<PromotionInfo & { connections: Connection[] }> {
    const { to } = this.#promotion;
    const open = (address: NodeAddress): Promise<Connection> =>
      openNode(this.#context.endpoint(address), this.#closing.signal);
    const listed = replicas.filter(({ address, isUp }) => isUp && !sameAddress(address, to));
    const [master, ...connections] = await Promise.all([
      open(to),
      ...listed.map(({ address }) => open(address)),
    ]);
    const [promoted, ...others] = await Promise.all([queryInfo(master), ...connections.map(queryInfo)]);
    master.destroy();
    return { promoted, others, connections };
  }
}
