import { addressKey, type NodeAddress } from '../address.ts';
import { after, now } from '../clock.ts';
import { closingController } from '../closing.ts';
import { isSwitchmasterError } from '../errors.ts';
import type { GuardEvent } from '../judgement/guard-event.ts';
import { openNode } from '../nodes/node.ts';
import type { Connection } from '../wire/connection.ts';
import { isRefusal, refused } from '../wire/refusal.ts';
import { nextAction } from './next-action.ts';
import type { Decision } from './decision.ts';
import type { GuardContext } from './context.ts';
import { withSight, startOutage, type Outage, type Sight } from './outage.ts';
import { nextLook } from './next-look.ts';
import type { Patience } from './patience.ts';
import { probe } from './probe.ts';
import { isRefused } from './refused.ts';
import {
  emptinessQuestions,
  hasNoData,
  readReplica,
  readSentinel,
  readVote,
  replicaQuestions,
  sentinelQuestions,
} from './inquiry.ts';

/** Polls all servers during one outage of a master, and carries out the decisions of `nextAction`. */
export class Vigil {
  readonly master: NodeAddress;
  readonly #context: GuardContext;
  readonly #patience: Patience;
  #outage: Outage;
  #told = '';
  readonly #asking = new Set<string>();
  readonly #replicas = new Map<string, Connection>();
  readonly #errors = new Set<string>();
  readonly #closing = closingController();
  #cancel: () => void = () => {};

  /** `cause` is why the master could not be asked for its role just now. */
  constructor(master: NodeAddress, context: GuardContext, patience: Patience, cause: Error) {
    this.master = master;
    this.#context = context;
    this.#patience = patience;
    const at = now();
    const begun = startOutage(master, at);
    // With any other error the master may be there, and loading its data.
    this.#outage = isRefused(cause)
      ? withSight(begun, { type: 'master', answer: 'refused', askedAt: at }, at)
      : begun;
    this.#look();
  }

  get isOver(): boolean {
    return this.#closing.signal.aborted;
  }

  close(reason?: GuardEvent['reason']): void {
    if (this.isOver) return;
    this.#closing.abort();
    this.#cancel();
    if (this.#told) this.#tell({ action: 'end', reason });
  }

  /** The master answers again. If it came back empty, its replicas are about to delete their data. */
  async #end(): Promise<void> {
    this.#cancel();
    const isFeared = [...this.#outage.replicas.values()].some(({ hasKeys }) => hasKeys);
    const isLost = isFeared && (await this.#isMasterEmpty().catch(() => false));
    this.close(isLost ? 'empty' : undefined);
  }

  async #isMasterEmpty(): Promise<boolean> {
    const connection = await openNode(this.#context.endpoint(this.master), this.#closing.signal);
    try {
      return hasNoData(await connection.requestAll(emptinessQuestions));
    } finally {
      connection.destroy();
    }
  }

  /** Asks every server that owes no answer. */
  #look(): void {
    this.#ask('master', async () => {
      const askedAt = now();
      const answer = await probe(this.#context.endpoint(this.master), this.#closing.signal);
      this.#see({ type: 'master', answer, askedAt });
    });
    for (const [key, { state }] of this.#context.sentinels()) {
      if (state === 'connected') this.#ask(key, () => this.#askSentinel(key));
    }
    const listed = [...this.#outage.sentinels.values()].flatMap(({ answer }) => answer.replicas);
    for (const { address } of listed) this.#ask(addressKey(address), () => this.#askReplica(address));
    this.#see({ type: 'tick' });
  }

  #ask(whom: string, question: () => Promise<void>): void {
    if (this.#asking.has(whom)) return;
    this.#asking.add(whom);
    void question()
      .catch((error: unknown) => this.#fail(error))
      .finally(() => this.#asking.delete(whom));
  }

  async #askSentinel(sentinel: string): Promise<void> {
    const askedAt = now();
    const replies = await this.#context.request(sentinel, sentinelQuestions(this.#context.name, this.master));
    const answer = readSentinel(replies, askedAt, now());
    if (!this.#context.settings.dryRun) this.#patience.ask(sentinel, answer.downAfterMs);
    this.#see({ type: 'sentinel', sentinel, answer });
  }

  async #askReplica(address: NodeAddress): Promise<void> {
    const key = addressKey(address);
    const endpoint = this.#context.endpoint(address);
    try {
      const connection = this.#replicas.get(key) ?? (await openNode(endpoint, this.#closing.signal));
      this.#replicas.set(key, connection);
      const askedAt = now();
      const replies = await connection.requestAll(replicaQuestions);
      this.#see({ type: 'replica', address, answer: readReplica(replies, askedAt) });
    } catch (error) {
      this.#replicas.get(key)?.destroy();
      this.#replicas.delete(key);
      throw isRefusal(error) ? refused(endpoint, error, ['INFO']) : error;
    }
  }

  #see(seen: Sight): void {
    if (this.isOver || this.#outage.isOver) return;
    const at = now();
    this.#outage = withSight(this.#outage, seen, at);
    if (this.#outage.isOver) return void this.#end();
    if (!this.#outage.isProbed) return this.#lookAt(nextLook(this.#outage, undefined, at));
    const decision = nextAction(this.#outage, this.#context.sentinels(), this.#context.settings, at);
    this.#announce(decision);
    if (decision.do === 'elect') return this.#elect(decision);
    if (decision.do === 'order') return this.#order(decision.sentinel);
    this.#lookAt(nextLook(this.#outage, decision, at));
  }

  #lookAt(due: number): void {
    this.#cancel();
    // A timer counts from the beginning of the turn in which it is set, so it may fire a little too early. The answers
    // would be older than the moment that is waited for.
    this.#cancel = after(Math.ceil(due - now()), () => (now() < due ? this.#lookAt(due) : this.#look()));
  }

  #elect({ id, epoch }: Extract<Decision, { do: 'elect' }>): void {
    const { host, port } = this.master;
    const voters = [...this.#context.sentinels()].filter(([, { state }]) => state === 'connected');
    this.#see({ type: 'ballot', id, epoch, asked: voters.length });
    for (const [sentinel] of voters) {
      const question = ['SENTINEL', 'IS-MASTER-DOWN-BY-ADDR', host, port, epoch, id];
      this.#context
        .request(sentinel, [question])
        .then(([reply = null]) => this.#see({ type: 'vote', sentinel, epoch, vote: readVote(reply) }))
        .catch((error: unknown) => this.#fail(error));
    }
  }

  #order(sentinel: string): void {
    this.#context
      .request(sentinel, [['SENTINEL', 'FAILOVER', this.#context.name]])
      .then(() => this.#see({ type: 'obeyed', sentinel }))
      .catch((error: unknown) => this.#fail(error));
    this.#see({ type: 'ordered', sentinel });
  }

  /** Tells of a decision only if it differs from the last one. */
  #announce(decision: Decision): void {
    const reason = 'why' in decision ? decision.why : undefined;
    const sentinel =
      'sentinel' in decision ? this.#context.sentinels().get(decision.sentinel)?.address : undefined;
    const news = `${decision.do} ${reason}`;
    if (news === this.#told) return;
    this.#told = news;
    this.#tell({ action: decision.do, reason, sentinel });
  }

  #tell({ action, reason, sentinel }: Pick<GuardEvent, 'action'> & Partial<GuardEvent>): void {
    const at = now();
    const { name } = this.#context;
    const lostForMs = at - this.#outage.since;
    this.#context.tell(Object.freeze({ name, master: this.master, action, reason, sentinel, lostForMs, at }));
  }

  /** Reports a missing right once. A server that cannot be reached is reported elsewhere. */
  #fail(error: unknown): void {
    if (!isSwitchmasterError(error) || error.code !== 'AUTH_REFUSED' || this.#errors.has(error.message))
      return;
    this.#errors.add(error.message);
    this.#context.fail(error);
  }
}
