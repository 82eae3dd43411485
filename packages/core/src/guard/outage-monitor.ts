import { addressKey, type NodeAddress } from '../address.ts';
import { after, now } from '../clock.ts';
import { createCloseController } from '../waiters.ts';
import { isSwitchmasterError } from '../errors.ts';
import type { GuardEvent } from '../topology/guard-event.ts';
import { openNode } from '../nodes/node.ts';
import type { Connection } from '../wire/connection.ts';
import { isRefusal, authError } from '../wire/auth-errors.ts';
import { nextAction, nextPollAt } from './next-action.ts';
import type { Decision, GuardContext } from './types.ts';
import { applyObservation, startOutage, type Outage, type OutageObservation } from './outage.ts';
import type { DownAfterOverride } from './down-after-override.ts';
import { probe } from './probe.ts';
import {
  isConnectionRefused,
  emptinessQueries,
  hasNoData,
  parseReplicaState,
  parseSentinelState,
  parseVote,
  replicaQueries,
  sentinelQueries,
} from './queries.ts';

/** Polls all servers during one outage of a master, and carries out the decisions of `nextAction`. */
export class OutageMonitor {
  readonly master: NodeAddress;
  readonly #context: GuardContext;
  readonly #downAfterOverride: DownAfterOverride;
  #outage: Outage;
  #lastDecision = '';
  readonly #pendingQueries = new Set<string>();
  readonly #replicas = new Map<string, Connection>();
  readonly #errors = new Set<string>();
  readonly #closing = createCloseController();
  #cancel: () => void = () => {};

  /** `cause` is why the master could not be asked for its role just now. */
  constructor(
    master: NodeAddress,
    context: GuardContext,
    downAfterOverride: DownAfterOverride,
    cause: Error,
  ) {
    this.master = master;
    this.#context = context;
    this.#downAfterOverride = downAfterOverride;
    const at = now();
    const initial = startOutage(master, at);
    // With any other error the master may be there, and loading its data.
    this.#outage = isConnectionRefused(cause)
      ? applyObservation(initial, { type: 'master', answer: 'refused', askedAt: at }, at)
      : initial;
    this.#poll();
  }

  get isOver(): boolean {
    return this.#closing.signal.aborted;
  }

  close(reason?: GuardEvent['reason']): void {
    if (this.isOver) return;
    this.#closing.abort();
    this.#cancel();
    if (this.#lastDecision) this.#emit({ action: 'end', reason });
  }

  /** The master answers again. If it came back empty, its replicas are about to delete their data. */
  async #end(): Promise<void> {
    this.#cancel();
    const replicasHaveData = [...this.#outage.replicas.values()].some(({ hasKeys }) => hasKeys);
    const isLost = replicasHaveData && (await this.#isMasterEmpty().catch(() => false));
    this.close(isLost ? 'empty' : undefined);
  }

  async #isMasterEmpty(): Promise<boolean> {
    const connection = await openNode(this.#context.endpoint(this.master), this.#closing.signal);
    try {
      return hasNoData(await connection.requestAll(emptinessQueries));
    } finally {
      connection.destroy();
    }
  }

  /** Asks every server that owes no answer. */
  #poll(): void {
    this.#queryOnce('master', async () => {
      const askedAt = now();
      const answer = await probe(this.#context.endpoint(this.master), this.#closing.signal);
      this.#observe({ type: 'master', answer, askedAt });
    });
    for (const [key, { state }] of this.#context.sentinels()) {
      if (state === 'connected') this.#queryOnce(key, () => this.#querySentinel(key));
    }
    const listed = [...this.#outage.sentinels.values()].flatMap(({ answer }) => answer.replicas);
    for (const { address } of listed) this.#queryOnce(addressKey(address), () => this.#queryReplica(address));
    this.#observe({ type: 'tick' });
  }

  #queryOnce(target: string, query: () => Promise<void>): void {
    if (this.#pendingQueries.has(target)) return;
    this.#pendingQueries.add(target);
    void query()
      .catch((error: unknown) => this.#fail(error))
      .finally(() => this.#pendingQueries.delete(target));
  }

  async #querySentinel(sentinel: string): Promise<void> {
    const askedAt = now();
    const replies = await this.#context.request(sentinel, sentinelQueries(this.#context.name, this.master));
    const answer = parseSentinelState(replies, askedAt, now());
    if (!this.#context.settings.dryRun) this.#downAfterOverride.raise(sentinel, answer.downAfterMs);
    this.#observe({ type: 'sentinel', sentinel, answer });
  }

  async #queryReplica(address: NodeAddress): Promise<void> {
    const key = addressKey(address);
    const endpoint = this.#context.endpoint(address);
    try {
      const connection = this.#replicas.get(key) ?? (await openNode(endpoint, this.#closing.signal));
      this.#replicas.set(key, connection);
      const askedAt = now();
      const replies = await connection.requestAll(replicaQueries);
      this.#observe({ type: 'replica', address, answer: parseReplicaState(replies, askedAt) });
    } catch (error) {
      this.#replicas.get(key)?.destroy();
      this.#replicas.delete(key);
      throw isRefusal(error) ? authError(endpoint, error, ['INFO']) : error;
    }
  }

  #observe(observation: OutageObservation): void {
    if (this.isOver || this.#outage.isOver) return;
    const at = now();
    this.#outage = applyObservation(this.#outage, observation, at);
    if (this.#outage.isOver) return void this.#end();
    if (!this.#outage.isProbed) return this.#schedulePoll(nextPollAt(this.#outage, undefined, at));
    const decision = nextAction(this.#outage, this.#context.sentinels(), this.#context.settings, at);
    this.#emitDecision(decision);
    if (decision.do === 'elect') return this.#elect(decision);
    if (decision.do === 'order') return this.#requestFailover(decision.sentinel);
    this.#schedulePoll(nextPollAt(this.#outage, decision, at));
  }

  #schedulePoll(due: number): void {
    this.#cancel();
    // A timer counts from the beginning of the turn in which it is set, so it may fire a little too early. The answers
    // would be older than the moment that is waited for.
    this.#cancel = after(Math.ceil(due - now()), () =>
      now() < due ? this.#schedulePoll(due) : this.#poll(),
    );
  }

  #elect({ id, epoch }: Extract<Decision, { do: 'elect' }>): void {
    const { host, port } = this.master;
    const voters = [...this.#context.sentinels()].filter(([, { state }]) => state === 'connected');
    this.#observe({ type: 'ballot', id, epoch, asked: voters.length });
    for (const [sentinel] of voters) {
      const query = ['SENTINEL', 'IS-MASTER-DOWN-BY-ADDR', host, port, epoch, id];
      this.#context
        .request(sentinel, [query])
        .then(([reply = null]) => this.#observe({ type: 'vote', sentinel, epoch, vote: parseVote(reply) }))
        .catch((error: unknown) => this.#fail(error));
    }
  }

  #requestFailover(sentinel: string): void {
    this.#context
      .request(sentinel, [['SENTINEL', 'FAILOVER', this.#context.name]])
      .then(() => this.#observe({ type: 'obeyed', sentinel }))
      .catch((error: unknown) => this.#fail(error));
    this.#observe({ type: 'ordered', sentinel });
  }

  /** Tells of a decision only if it differs from the last one. */
  #emitDecision(decision: Decision): void {
    const reason = 'why' in decision ? decision.why : undefined;
    const sentinel =
      'sentinel' in decision ? this.#context.sentinels().get(decision.sentinel)?.address : undefined;
    const decisionKey = `${decision.do} ${reason}`;
    if (decisionKey === this.#lastDecision) return;
    this.#lastDecision = decisionKey;
    this.#emit({ action: decision.do, reason, sentinel });
  }

  #emit({ action, reason, sentinel }: Pick<GuardEvent, 'action'> & Partial<GuardEvent>): void {
    const at = now();
    const { name } = this.#context;
    const lostForMs = at - this.#outage.since;
    this.#context.emit(Object.freeze({ name, master: this.master, action, reason, sentinel, lostForMs, at }));
  }

  /** Reports a missing right once. A server that cannot be reached is reported elsewhere. */
  #fail(error: unknown): void {
    if (!isSwitchmasterError(error) || error.code !== 'AUTH_REFUSED' || this.#errors.has(error.message))
      return;
    this.#errors.add(error.message);
    this.#context.fail(error);
  }
}
