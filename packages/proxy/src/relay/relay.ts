import type { Socket } from 'node:net';
import { applyDueHolds } from '@switchmaster/core';
import { DirectWriter } from '@switchmaster/core/adapter';
import { Session } from '../session/session.ts';
import { dismiss } from '../sockets/dismiss.ts';
import type { Door } from './door.ts';
import { Inbox } from './inbox.ts';
import { Wire, type WireOwner } from './wire.ts';

/** How much the proxy reads from a client that has to wait. */
const readAheadBytes = 64 * 1024;
/** How long a client that has closed its side waits for a server. The client may be gone, so its commands must not run late. */
const lastWordMs = 500;

/**
 * - `open`: the client may send more.
 * - `finishing`: the proxy stops reading, and closes the client after the last answer.
 * - `left`: the client has closed its side. The proxy closes its side to the server at once.
 */
type State = 'open' | 'finishing' | 'left';

/** One client, and its connections to servers, one after the other. */
export class Relay implements WireOwner {
  readonly #client: Socket;
  readonly #writer: DirectWriter;
  readonly #door: Door;
  readonly #session: Session;
  readonly #inbox = new Inbox();
  #wire: Wire | undefined;
  #state: State = 'open';
  #heldBytes = 0;
  /** When the last blocking command was sent. */
  #sentAt = 0;
  /** Runs while the client waits for a server. */
  #patience: NodeJS.Timeout | undefined;

  constructor(client: Socket, door: Door) {
    this.#client = client;
    this.#writer = new DirectWriter(client);
    this.#door = door;
    this.#session = new Session(door.lendCredentials, door.scripts);
    client.on('drain', () => this.#wire?.resume());
    client.on('end', () => this.#finish('left'));
    client.on('close', () => this.#close());
    door.turnstile.enter(this.#dial, false);
  }

  /** The client has sent something. */
  receive(chunk: Buffer): void {
    // A dismissed client may still be sending.
    if (this.#client.writableEnded) return;
    this.#inbox.add(chunk);
    if (!this.#wire) this.#door.turnstile.hurry(this.#dial);
    this.send();
  }

  /** Sends what the client has written, waits for the answers, and closes the client. */
  end(): void {
    this.#finish('finishing');
  }

  destroy(): void {
    this.#client.destroy();
  }

  send(): void {
    applyDueHolds();
    const mustWait = this.#inbox.length > 0 && (this.#wire === undefined || !this.#sendTo(this.#wire));
    if (mustWait || this.#heldBytes > 0) this.#hold(mustWait ? this.#inbox.length : 0);
    if (this.#session.isAstray) this.#state = 'finishing';
    if (this.#state !== 'open') this.#endIfDone();
  }

  hold(): void {
    if (this.#state === 'left') this.#dismiss();
  }

  answer(bytes: Buffer): void {
    if (!this.#writer.write(bytes)) this.#wire?.pause();
    // Commands behind a blocking command may be sent now.
    if (this.#inbox.length > 0 || this.#state !== 'open') this.send();
  }

  lost(wire: Wire, isPlanned: boolean): void {
    this.#wire = undefined;
    const { figures, turnstile } = this.#door;
    const waiting = isPlanned ? this.#session.takeBack(performance.now() - this.#sentAt) : undefined;
    if (waiting) this.#inbox.putBack(waiting);
    const isWhole = wire.isWhole && !this.#inbox.isInPart;
    if (isPlanned && isWhole && this.#session.canMove && this.#state !== 'left') {
      figures.resumed++;
      this.#session.leave();
      turnstile.enter(this.#dial, this.#session.isSubscribed);
      if (this.#inbox.length > 0) turnstile.hurry(this.#dial);
    } else {
      if (!this.#session.isAnswered) figures.cut++;
      this.#dismiss();
    }
  }

  refuse(problem: string): void {
    if (this.#client.destroyed || this.#client.writableEnded) return;
    this.#door.figures.refused++;
    this.#dismiss(problem);
  }

  readonly #dial = (): void => {
    this.#wire = new Wire(this.#door, this.#session, this);
    void this.#wire
      .open()
      .catch((error: unknown) => this.refuse((error as Error).message))
      .finally(() => this.#door.turnstile.left(this.#dial));
  };

  /** Sends as many commands as there is room for. Returns whether all whole commands were sent. */
  #sendTo(wire: Wire): boolean {
    for (let { room } = wire; room > 0; room = wire.room) {
      const batch = this.#inbox.take(room, this.#session);
      if (!batch) return this.#session.takesMore;
      this.#door.figures.commands += batch.commands;
      if (this.#session.isBlocked) this.#sentAt = performance.now();
      wire.write(batch);
      if (this.#inbox.length === 0) return true;
    }
    return false;
  }

  /** Counts the bytes that wait for a server, and limits how many there are and how long they wait. */
  #hold(bytes: number): void {
    const { figures, maxHeldBytes, waitMs } = this.#door;
    figures.heldBytes += bytes - this.#heldBytes;
    this.#heldBytes = bytes;
    if (bytes === 0 || this.#wire?.isOpen === true) {
      clearTimeout(this.#patience);
      this.#patience = undefined;
    } else if (figures.heldBytes > maxHeldBytes) {
      return this.refuse(`more than ${maxHeldBytes} bytes wait for a server (maxHeldBytes)`);
    } else {
      this.#patience ??= setTimeout(() => void this.#giveUp(), waitMs);
    }
    const mustWait = this.#state !== 'open' || bytes >= readAheadBytes;
    if (mustWait === this.#client.isPaused()) return;
    if (mustWait) this.#client.pause();
    else this.#client.resume();
  }

  async #giveUp(): Promise<void> {
    const { resolver, waitMs } = this.#door;
    try {
      await resolver.master({ signal: AbortSignal.timeout(1) });
      // There is a master, but it accepts no connection.
      if (this.#wire) this.#wire.giveUp();
      else this.refuse(`no connection to the master within ${waitMs} ms`);
    } catch (error) {
      this.refuse((error as Error).message);
    }
  }

  #finish(state: State): void {
    if (this.#state === 'left') return;
    this.#state = state;
    this.#client.pause();
    if (state === 'left') this.#session.end();
    const isLate = this.#wire?.isOpen !== true && (this.#session.isAway || this.#wire?.isHeld === true);
    if (state === 'left' && isLate) return this.#dismiss();
    if (state === 'left') {
      clearTimeout(this.#patience);
      this.#patience = setTimeout(() => this.#dismiss(), lastWordMs);
    }
    this.send();
  }

  /** Does not wait for a blocking command: the server drops it when the connection ends. */
  #endIfDone(): void {
    const { isBlocked, isAnswered, isAstray } = this.#session;
    const isAllSent = this.#inbox.length === 0 || isBlocked || isAstray;
    const mayEnd = isAllSent && (this.#state === 'left' || isBlocked || isAnswered);
    if (!mayEnd) return;
    if (this.#wire?.isOpen === true) this.#wire.end();
    else if (isAnswered) this.#dismiss();
  }

  #dismiss(problem?: string): void {
    this.#close();
    dismiss(this.#client, problem);
  }

  #close(): void {
    clearTimeout(this.#patience);
    this.#door.turnstile.giveUp(this.#dial);
    this.#door.figures.heldBytes -= this.#heldBytes;
    this.#heldBytes = 0;
    const wire = this.#wire;
    this.#wire = undefined;
    wire?.close();
  }
}
