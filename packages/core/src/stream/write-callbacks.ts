import type { Socket } from 'node:net';
import { finished } from 'node:stream';
import { nextTick } from '../clock.ts';
import { SwitchmasterError } from '../errors.ts';
import { Queue } from '../queue.ts';

export type Callback = (error?: Error | null) => void;

export interface WriteProgress {
  /** How many of the client's bytes have left the engine's queue. */
  readonly dequeued: number;
  readonly sockets: readonly Socket[];
  /** Whether the remaining bytes will never be sent. */
  readonly isClosed: boolean;
}

/** Calls the callbacks of `write()` and `end()` as a socket does: in order, when their bytes have left the process. */
export class WriteCallbacks {
  readonly #progress: () => WriteProgress | undefined;
  /** The callbacks whose bytes the engine has not received yet. */
  readonly #buffered: Callback[] = [];
  readonly #queued = new Queue<{ readonly callback: Callback; readonly end: number }>();
  #isChecking = false;

  /** `progress` returns `undefined` while it is about to change. */
  constructor(progress: () => WriteProgress | undefined) {
    this.#progress = progress;
  }

  add(callback: Callback): void {
    this.#buffered.push(callback);
  }

  /** Records that the engine has received everything so far, which is `end` bytes. */
  enqueued(end: number): void {
    if (this.#buffered.length === 0) return;
    for (const callback of this.#buffered.splice(0)) this.#queued.push({ callback, end });
  }

  /** To be called when the progress may have changed. */
  check(): void {
    if (this.#isChecking || this.#queued.length === 0) return;
    this.#isChecking = true;
    nextTick(() => this.#settle());
  }

  #settle(): void {
    const progress = this.#progress();
    if (!progress) {
      this.#isChecking = false;
      return;
    }
    const { dequeued, sockets, isClosed } = progress;
    const sent: Callback[] = [];
    for (let next = this.#queued.peek(); next && next.end <= dequeued; next = this.#queued.peek()) {
      this.#queued.shift();
      sent.push(next.callback);
    }
    const dropped = isClosed ? this.#queued.takeAll() : [];
    afterFlush(sent.length > 0 ? sockets : [], (error) => {
      this.#isChecking = false;
      if (sent.length > 0) this.check();
      for (const callback of sent) callback(error);
      for (const { callback } of dropped)
        callback(new SwitchmasterError('CLOSED', 'The stream closed before the write was sent.'));
    });
  }
}

/** Calls `done` when the sockets have passed what they have now to the operating system. */
function afterFlush([socket, ...others]: readonly Socket[], done: Callback): void {
  if (!socket) return done(null);
  const next: Callback = (error) => (error ? done(error) : afterFlush(others, done));
  if (socket.writableLength === 0) next();
  else if (socket.writable) socket.write('', next);
  else finished(socket, { readable: false }, next);
}
