import { errorOf, isList, type Value } from '../resp.ts';
import { queuedBefore, type Call } from '../transcript.ts';
import { tagsIn } from '../world/facts.ts';
import { afterResolverClosed, overtakenResend, undonePromotion } from './exemptions/results.ts';
import { ownErrorOf, type Outcome } from './outcome.ts';

/** Reduces replies and data to the part that must be the same as on the reference server. */
export class Shapes {
  readonly #outcome: Outcome;
  /** The writes that a failover has lost, or that were resent on request. */
  readonly #uncertainTags: readonly Value[];
  /** Those, the writes in doubt that were missing until a promotion was undone, and those whose resend has failed. */
  readonly #uncertainInReplies: readonly Value[];
  /** Whether each write ran exactly once, so that lengths and positions are known. */
  readonly #isExact: boolean;
  /** Whether only this client has written. */
  readonly #isAlone: boolean;

  constructor(outcome: Outcome) {
    const { scenario, facts, ran, lost } = outcome;

    this.#outcome = outcome;
    // The second run of an SADD changes nothing, so only its reply shows it.
    const addedTwice = outcome.calls.flatMap((call) =>
      call.command.name === 'SADD' && call.result?.reply === 0 && outcome.mayBeResent(call)
        ? (call.command.tag ?? [])
        : [],
    );
    const unchecked = outcome.calls.flatMap((call) =>
      afterResolverClosed(outcome, call) || overtakenResend(outcome, call) ? (call.command.tag ?? []) : [],
    );
    this.#uncertainTags = [
      ...lost,
      ...unchecked,
      ...addedTwice,
      ...ran.filter((tag, at) => ran.indexOf(tag) < at),
    ];
    const restored = tagsIn(facts.restoredEntries).filter((tag) =>
      outcome.calls.some(
        (call) => call.command.tag === tag && (outcome.isInDoubt(call) || undonePromotion(outcome, call)),
      ),
    );
    const failedResends = outcome.calls.flatMap((call) => {
      const reply = call.result?.reply ?? outcome.endOfTransaction(call)?.answer?.reply;
      return errorOf(reply) && outcome.mayBeResent(call) ? (call.command.tag ?? []) : [];
    });
    this.#uncertainInReplies = [...this.#uncertainTags, ...restored, ...failedResends];
    this.#isExact = facts.lostEntries.length === 0 && restored.length === 0 && !outcome.mayHaveResent;
    this.#isAlone = !scenario.faults.includes('item');
  }

  /** `calls` are those of the run to which `call` belongs. */
  ofReply(calls: readonly Call[], call: Call): string {
    const { command, answer } = call;
    const reply = answer?.reply ?? null;
    if (command.name !== 'EXEC' || !isList(reply)) return JSON.stringify(this.#of(reply, command.name));
    const queued = queuedBefore(calls, call);
    return JSON.stringify(reply.map((item, at) => this.#of(item, queued[at]?.command.name)));
  }

  ofData(lines: readonly string[]): string {
    const isCertain = (line: string): boolean =>
      !this.#uncertainTags.includes(line.slice(line.lastIndexOf(' ') + 1)) &&
      !line.includes('empty') &&
      (this.#isExact || !line.includes('taken'));
    return lines.filter(isCertain).join('\n');
  }

  #of(value: Value, name: string = ''): Value {
    const { client } = this.#outcome.scenario;
    const error = errorOf(value);
    // node-redis reports the error of the queued command that aborted a transaction.
    if (error !== undefined) return client === 'node-redis' && name === 'EXEC' ? 'error' : this.#code(error);
    if (value === 'QUEUED') return value;
    if (name === 'SSCAN' || (name.endsWith('SUBSCRIBE') && client !== 'stream')) return 'done';
    if (name === 'BLMOVE' && !(this.#isExact && this.#isAlone)) return 'item';
    if (isList(value)) return this.#ofList(value, name);
    if (typeof value === 'number')
      return this.#isExact && name !== 'WAIT' && name !== 'PUBLISH' ? value : 'count';
    return value === false && (client !== 'stream' || name === 'EXEC' || name === 'BLMOVE') ? null : value;
  }

  #code(error: string): string {
    return this.#outcome.isRefusal(error) ? 'ERR' : error.slice(0, error.indexOf(' '));
  }

  #ofList(list: readonly Value[], name: string): Value {
    if (name === 'HELLO') return list[list.indexOf('proto') + 1] ?? null;
    if (name !== 'SCAN')
      return list.filter((item) => !this.#uncertainInReplies.includes(item)).map((item) => this.#of(item));
    const isSettled = this.#outcome.calls.every(({ answer }) => answer && !ownErrorOf(answer.reply));
    return this.#isExact && this.#isAlone && isSettled
      ? [list[0] ?? null, (list[1] as string[]).toSorted()]
      : 'keys';
  }
}
