import { MessageCounter } from '@switchmaster/core/adapter';
import type { Session } from '../session/session.ts';
import { beginningOf } from '../wire/reply.ts';

/** Passes a server's messages on to the client, except the answers to the proxy's own commands. */
export class Answers {
  readonly #session: Session;
  readonly #counter = new MessageCounter();
  /** What the proxy does with the current message. */
  #fate: 'counted' | 'passed' | 'dropped' = 'counted';
  /** The first bytes of a message, too few to tell what it is. */
  #scrap: Buffer | undefined;

  constructor(session: Session) {
    this.#session = session;
  }

  /** Whether the client has received no partial message. */
  get isWhole(): boolean {
    return this.#counter.isBetween && this.#scrap === undefined;
  }

  /** The part of `chunk` that the client gets. */
  read(chunk: Buffer): Buffer {
    const bytes = this.#scrap ? Buffer.concat([this.#scrap, chunk]) : chunk;
    this.#scrap = undefined;
    const at = this.#count(bytes, 0);
    return at === bytes.length ? bytes : this.#pick(bytes, at);
  }

  /** Counts the answers that the session need not read. Returns where they end. */
  #count(bytes: Buffer, from: number): number {
    const { unseen } = this.#session;
    if (unseen === Infinity) return bytes.length;
    if (this.#counter.isBetween) this.#fate = 'counted';
    if (unseen === 0 || this.#fate !== 'counted') return from;
    const before = this.#counter.total;
    const at = this.#counter.read(bytes, from, before + unseen);
    this.#session.answered(this.#counter.total - before);
    return at;
  }

  /** Reads the messages from `begin` on, and leaves out those that the client must not see. */
  #pick(bytes: Buffer, begin: number): Buffer {
    const passed: Buffer[] = [];
    let from = 0;
    const passUntil = (end: number, goOnAt: number): void => {
      if (end > from) passed.push(bytes.subarray(from, end));
      from = goOnAt;
    };
    for (let at = begin; at < bytes.length; at = this.#count(bytes, at)) {
      if (this.#counter.isBetween) {
        const beginning = beginningOf(bytes, at);
        if (!beginning) {
          this.#scrap = bytes.subarray(at);
          passUntil(at, bytes.length);
          break;
        }
        const verdict = this.#session.hear(beginning);
        this.#fate = verdict === 'drop' ? 'dropped' : 'passed';
        if (typeof verdict === 'object') {
          passUntil(at, at + verdict.length);
          passed.push(verdict.bytes);
        }
      }
      const end = this.#counter.readOne(bytes, at);
      if (this.#fate === 'dropped') passUntil(at, end);
      at = end;
    }
    passUntil(bytes.length, bytes.length);
    return passed.length === 1 ? (passed[0] ?? bytes) : Buffer.concat(passed);
  }
}
