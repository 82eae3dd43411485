import { addressKey, formatAddress, type NodeAddress } from '../address.ts';
import { after, now } from '../clock.ts';
import { createCloseController } from '../waiters.ts';
import { isSwitchmasterError, SwitchmasterError } from '../errors.ts';
import type { GuardEvent } from '../topology/guard-event.ts';
import { openNode } from '../nodes/node.ts';
import type { Connection } from '../wire/connection.ts';
import { authError } from '../auth/auth-errors.ts';
import { isAuthError } from '../wire/command.ts';
import { failedLeaders, nextAction, nextPollAt } from './next-action.ts';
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

  /** `cause` is the error of the resolver's last role check. */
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
    // After any other error the master may be alive, for example loading its data.
    this.#outage = isConnectionRefused(cause)
      ? applyObservation(initial, { type: 'master', reply: 'refused', queriedAt: at }, at)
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

  /**
   * Ends the outage when the master responds again. Reports the reason `empty` if the master restarted without data,
   * because its replicas will then discard their data when they resync.
   */
  async #end(): Promise<void> {
    this.#cancel();
    const replicasHaveData = [...this.#outage.replicas.values()].some(({ hasKeys }) => hasKeys);
    const isEmpty = replicasHaveData && (await this.#isMasterEmpty().catch(() => false));
    this.close(isEmpty ? 'empty' : undefined);
  }

  async #isMasterEmpty(): Promise<boolean> {
    const connection = await openNode(this.#context.endpoint(this.master), this.#closing.signal);
    try {
      return hasNoData(await connection.requestAll(emptinessQueries));
    } finally {
      connection.destroy();
    }
  }

  /** Queries every server that has no query in flight. */
  #poll(): void {
    this.#queryOnce('master', async () => {
      const queriedAt = now();
      const reply = await probe(this.#context.endpoint(this.master), this.#closing.signal);
      this.#observe({ type: 'master', reply, queriedAt });
    });
    for (const [key, { state }] of this.#context.sentinels()) {
      if (state === 'connected') this.#queryOnce(key, () => this.#querySentinel(key));
    }
    const listed = [...this.#outage.sentinels.values()].flatMap(({ reply }) => reply.replicas);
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
    const queriedAt = now();
    const replies = await this.#context.request(sentinel, sentinelQueries(this.#context.name, this.master));
    const reply = parseSentinelState(replies, queriedAt, now());
    if (!this.#context.settings.dryRun) this.#downAfterOverride.raise(sentinel, reply.downAfterMs);
    this.#observe({ type: 'sentinel', sentinel, reply });
  }

  async #queryReplica(address: NodeAddress): Promise<void> {
    const key = addressKey(address);
    const endpoint = this.#context.endpoint(address);
    try {
      const connection = this.#replicas.get(key) ?? (await openNode(endpoint, this.#closing.signal));
      this.#replicas.set(key, connection);
      const queriedAt = now();
      const replies = await connection.requestAll(replicaQueries);
      this.#observe({ type: 'replica', address, reply: parseReplicaState(replies, queriedAt) });
    } catch (error) {
      this.#replicas.get(key)?.destroy();
      this.#replicas.delete(key);
      throw isAuthError(error) ? authError(endpoint, error, ['INFO']) : error;
    }
  }

  #observe(observation: OutageObservation): void {
    if (this.isOver || this.#outage.isOver) return;
    const at = now();
    this.#outage = applyObservation(this.#outage, observation, at);
    if (this.#outage.isOver) return void this.#end();
    if (!this.#outage.isProbed) return this.#schedulePoll(nextPollAt(this.#outage, undefined, at));
    const decision = nextAction(this.#outage, this.#context.sentinels(), this.#context.settings, at);
    for (const sentinel of failedLeaders(this.#outage, at)) this.#reportFailedFailover(sentinel);
    this.#emitDecision(decision);
    if (decision.do === 'elect') return this.#elect(decision);
    if (decision.do === 'order') return this.#requestFailover(decision.sentinel);
    this.#schedulePoll(nextPollAt(this.#outage, decision, at));
  }

  #schedulePoll(due: number): void {
    this.#cancel();
    // Timers count from the start of the current event-loop iteration, so they can fire slightly early. The
    // replies would then predate the deadline that the decision is waiting for.
    this.#cancel = after(Math.ceil(due - now()), () =>
      now() < due ? this.#schedulePoll(due) : this.#poll(),
    );
  }

  #elect({ id, epoch }: Extract<Decision, { do: 'elect' }>): void {
    const { host, port } = this.master;
    const voters = [...this.#context.sentinels()].filter(([, { state }]) => state === 'connected');
    this.#observe({ type: 'ballot', id, epoch, voterCount: voters.length });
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
      .then(() => this.#observe({ type: 'failover-replied', sentinel }))
      .catch((error: unknown) => this.#fail(error));
    this.#observe({ type: 'failover-sent', sentinel });
  }

  /** Emits a decision only if it differs from the last one. */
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

  #reportFailedFailover(sentinel: string): void {
    const message = `The failover of ${formatAddress(this.master)} that the guard requested from sentinel ${sentinel} did not promote a replica. Run "switchmaster doctor" to check for renamed commands and missing ACL permissions.`;
    this.#reportOnce(new SwitchmasterError('MASTER_UNREACHABLE', message));
  }

  /** Reports only missing permissions. The resolver reports unreachable servers itself. */
  #fail(error: unknown): void {
    if (isSwitchmasterError(error) && error.code === 'AUTH_REFUSED') this.#reportOnce(error);
  }

  #reportOnce(error: SwitchmasterError): void {
    if (this.#errors.has(error.message)) return;
    this.#errors.add(error.message);
    this.#context.fail(error);
  }
}
