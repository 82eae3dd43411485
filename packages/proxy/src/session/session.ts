import type { Socket } from 'node:net';
import { withRemainingTimeout } from '@switchmaster/core/adapter';
import { encode, nameOf, wordsOf } from '../wire/command.ts';
import { isMessage, type Beginning } from '../wire/reply.ts';
import { Asked, type Noted } from './asked.ts';
import { Channels } from './channels.ts';
import { isUncounted, refine, sortOf, type Sort } from './commands.ts';
import { Introduction } from './introduction.ts';
import { Scans, type Instead } from './scans.ts';
import type { Scripts } from './scripts.ts';
import { noSettings, settle, tell, type Settings } from './settings.ts';
import { Transaction } from './transaction.ts';

/** What the proxy does with a message of the server. */
export type Verdict = 'pass' | 'drop' | Instead;

const nothing = Buffer.alloc(0);
const discard = encode(['DISCARD']);
const ok = '+OK\r\n';
const null2 = Buffer.from('*-1\r\n');
const null3 = Buffer.from('_\r\n');

/**
 * What a client has done at its server: whether another server can take over, and what that server has to be told. It has no
 * socket and no clock.
 *
 * @example
 * socket.write(session.introduce(socket)); // a new connection
 * session.ask(bytes, 0, bytes.length); // a command leaves
 * session.hear(beginning); // an answer comes
 * if (session.canMove) connectAgain();
 */
export class Session {
  readonly #scripts: Scripts;
  /** Whether a new connection has the rights of the client before the client authenticates. */
  #isLetIn: boolean;
  #server = '';
  #scans: Scans | undefined;
  /** Set while a new server is told what the client did at the last one. */
  #introduction: Introduction | undefined;

  #settings: Settings = noSettings;
  readonly #channels = new Channels();
  /** The scripts that the client calls by their digest. */
  readonly #called = new Set<string>();
  readonly #transaction = new Transaction();
  /** The session cannot move to another server. */
  #isBound = false;

  readonly #asked = new Asked();
  #isBlocked = false;
  /** The server's messages cannot be told apart, and are all passed on. */
  #isUncounted = false;
  #hasAsked = false;
  #isAway = false;
  #hasEnded = false;
  #isAstray = false;

  constructor(isLetIn: boolean, scripts: Scripts) {
    this.#isLetIn = isLetIn;
    this.#scripts = scripts;
  }

  get isAnswered(): boolean {
    return this.#isUncounted || this.#asked.isEmpty;
  }

  /** Whether a blocking command is unanswered. No other command is sent meanwhile. */
  get isBlocked(): boolean {
    return this.#isBlocked;
  }

  /** Whether the client has sent a command that must not reach this server. The client is then closed. */
  get isAstray(): boolean {
    return this.#isAstray;
  }

  get takesMore(): boolean {
    return !this.#isBlocked && !this.#isAstray;
  }

  /** Whether the session has left the server that it began with. */
  get isAway(): boolean {
    return this.#isAway;
  }

  get isSubscribed(): boolean {
    return !this.#channels.isEmpty;
  }

  /** How many of the next answers can be passed on unread. */
  get unseen(): number {
    if (this.#isUncounted) return Infinity;
    return this.#introduction || this.#isListening ? 0 : this.#asked.unread;
  }

  /** Whether another server can take over now. */
  get canMove(): boolean {
    return (
      !this.#isBound &&
      !this.#isUncounted &&
      this.#asked.isEmpty &&
      [...this.#called].every((digest) => this.#scripts.has(digest))
    );
  }

  /** The client sends no more, and may be gone. */
  end(): void {
    this.#hasEnded = true;
  }

  /** The session leaves its server. */
  leave(): void {
    this.#isAway = this.#hasAsked;
    this.#transaction.leave();
  }

  /** What to send first to a new server. */
  introduce(server: Pick<Socket, 'remoteAddress' | 'remotePort'>): Buffer {
    this.#server = `${server.remoteAddress} ${server.remotePort}`;
    this.#scans = new Scans(server);
    const scripts = this.#isAway ? this.#scripts.missingAt(this.#server) : [];
    const commands = [
      ...(this.#isLetIn ? [] : [['RESET']]),
      ...tell(this.#settings),
      ...scripts.map((text) => ['SCRIPT', 'LOAD', text]),
      ...this.#channels.introduction(),
    ];
    this.#introduction = new Introduction(commands, this.#transaction.begun);
    return this.#introduction.bytes;
  }

  /** The command of the introduction that the server refused. Without it, the client would have other rights or data. */
  get refused(): string | undefined {
    const { refused, lacksScripts = false } = this.#introduction ?? {};
    return refused ?? (lacksScripts && this.#called.size > 0 ? 'SCRIPT LOAD' : undefined);
  }

  /** Whether the server has answered all of the introduction. */
  get isIntroduced(): boolean {
    const told = this.#introduction;
    if (told?.isOver === false) return false;
    if (told && this.#isAway && !told.lacksScripts) this.#scripts.areAt(this.#server);
    this.#introduction = undefined;
    return true;
  }

  /** A command is about to be sent. Returns what to send instead, if anything. */
  ask(bytes: Buffer, from: number, to: number): Buffer | undefined {
    const sort = sortOf(nameOf(bytes, from));
    if (sort === 'blank') return undefined;
    this.#hasAsked = true;
    if (sort !== 'data' || this.#transaction.mayQueue) return this.#note(sort, bytes.subarray(from, to));
    this.#asked.count();
    return undefined;
  }

  /** The beginning of a command is about to be sent, before its end has arrived. Nonsense has no end. */
  askInPart(bytes: Buffer, isNonsense: boolean): void {
    const sort = isNonsense ? 'other' : sortOf(nameOf(bytes, 0));
    this.#isUncounted ||= isNonsense || sort === 'subscription';
    this.#isBound ||= this.#transaction.mayQueue || sort !== 'data';
    this.#asked.count();
  }

  /** Answers were passed on unread. */
  answered(count: number): void {
    this.#asked.answered(count);
  }

  /** A message begins that has to be read. */
  hear(beginning: Beginning): Verdict {
    if (this.#introduction) return this.#introduction.hear(beginning) ? 'pass' : 'drop';
    const { next } = this.#asked;
    if (
      isMessage(beginning) &&
      (beginning.type === 'push' || this.#isListening || next?.sort === 'subscription')
    )
      return 'pass';
    if (!next) {
      this.#asked.answered(1);
      return 'pass';
    }
    next.missing ??= next.sort === 'subscription' ? this.#channels.confirmations(next.words) : 1;
    next.missing = beginning.type === 'error' ? 0 : next.missing - 1;
    if (next.missing > 0) return 'pass';
    this.#asked.shift();
    this.#isBlocked = false;
    if (beginning.type === 'error') this.#refused(next);
    else this.#done(next);
    if (next.sort === 'scan' && beginning.type === 'array')
      return this.#scans?.answer(next.words, beginning.word) ?? 'pass';
    if (!next.mustFail || beginning.type === 'error') return 'pass';
    return { bytes: this.#isOnResp3 ? null3 : null2, length: ok.length };
  }

  /** Returns the blocking command that the server has dropped, with a timeout that is shorter by `elapsedMs`. */
  takeBack(elapsedMs: number): Buffer | undefined {
    const { next } = this.#asked;
    if (!this.#isBlocked || !next) return undefined;
    this.#asked.shift();
    this.#isBlocked = false;
    return encode((withRemainingTimeout(next.words, elapsedMs) ?? next.words).map(String));
  }

  /** Whether messages to subscribers look like answers. */
  get #isListening(): boolean {
    return !this.#channels.isEmpty && !this.#isOnResp3;
  }

  get #isOnResp3(): boolean {
    return this.#settings.get('hello')?.[1] === '3';
  }

  #note(known: Sort, bytes: Buffer): Buffer | undefined {
    const words = wordsOf(bytes);
    const sort = words.length === 0 ? 'other' : refine(known, words, this.#transaction.mayQueue);
    // Only the first server could answer an unlisted command. A client that has left must not take an item.
    if ((sort === 'other' && this.#isAway) || (sort === 'blocking' && this.#hasEnded)) {
      this.#isAstray = true;
      return nothing;
    }
    this.#isUncounted ||= isUncounted(words, this.#transaction.mayQueue);
    const mustFail = this.#transaction.ask(sort);
    this.#isBlocked = sort === 'blocking';
    this.#asked.note({ sort, words, bytes, mustFail });
    if (mustFail) return discard;
    return sort === 'scan' ? this.#scans?.ask(words) : undefined;
  }

  #refused({ sort }: Noted): void {
    if (!this.#transaction.isOpen) return;
    // A refused command makes the transaction fail, and only this server knows of it.
    if (sort === 'exec') this.#transaction.end();
    else this.#isBound = true;
  }

  /** The server has carried out a command, or queued it. */
  #done({ sort, words, bytes }: Noted): void {
    const isQueued = this.#transaction.answered(sort, bytes);
    this.#isBound ||= (isQueued && sort !== 'data' && sort !== 'script') || this.#transaction.isTooLong;
    switch (isQueued && sort !== 'script' ? 'data' : sort) {
      case 'script':
        return this.#call(words);
      case 'subscription':
        this.#channels.change(words);
        this.#isBound ||= this.#channels.isTooLong;
        return;
      case 'reset':
        this.#isLetIn = false;
        this.#settings = noSettings;
        return this.#channels.clear();
      case 'settings':
        this.#settings = settle(this.#settings, words);
        return;
      case 'other':
        this.#isBound = true;
        return;
      default:
    }
  }

  /** `EVAL text …`, `EVALSHA digest …`, `SCRIPT LOAD text` */
  #call([name = '', first = '', text = '']: readonly string[]): void {
    if (/^evalsha/i.test(name)) this.#called.add(first.toLowerCase());
    else if (/^eval/i.test(name)) this.#scripts.keep(first);
    else this.#called.add(this.#scripts.keep(text));
  }
}
