import type { Operation, Output } from './operation.ts';
import type { Server } from './server.ts';

export interface Transition {
  readonly output: Output;
  readonly next: History;
}

/** A server is a function of the operations that it has performed. So each history has to run only once. */
export class History {
  readonly operations: readonly Operation[];
  readonly transitions: Map<string, Transition> = new Map();

  constructor(operations: readonly Operation[] = []) {
    this.operations = operations;
  }

  /** Appends an operation whose output nobody needs. It runs only when a later one has to. */
  defer(operation: Operation): History {
    const key = keyOf(operation);
    const next = this.transitions.get(key)?.next ?? new History([...this.operations, operation]);
    this.transitions.set(key, { output: { messages: [], effects: [] }, next });
    return next;
  }
}

export function keyOf(operation: Operation): string {
  return operation.kind === 'send'
    ? `${operation.id} ${operation.args.join(' ')}`
    : JSON.stringify(operation);
}

/** Runs the operations whose output is not known yet on a real server. */
export class Recorder {
  readonly #server: Server;
  #done: readonly Operation[] = [];
  #hasRunReads = false;

  constructor(server: Server) {
    this.#server = server;
  }

  async record(history: History, operation: Operation): Promise<Transition> {
    await this.#restore(history.operations, operation);
    await this.#server.perform(operation);
    const output = await this.#server.collect();
    // An operation that changes nothing stays out of the history, so that more histories are equal.
    const next = isRead(history, operation, output)
      ? history
      : new History([...history.operations, operation]);
    this.#hasRunReads ||= next === history;
    this.#done = next.operations;
    history.transitions.set(keyOf(operation), { output, next });
    return { output, next };
  }

  async #restore(operations: readonly Operation[], next: Operation): Promise<void> {
    // In Redis 7.0, a read advances the offset that WAIT waits for.
    const isAffectedByReads = this.#hasRunReads && next.kind === 'send' && /^wait$/i.test(next.args[0] ?? '');
    if (isAffectedByReads || this.#done.some((operation, at) => operation !== operations[at])) {
      await this.#server.reset();
      this.#done = [];
      this.#hasRunReads = false;
    }
    const missing = operations.slice(this.#done.length);
    for (const operation of missing) await this.#server.perform(operation);
    if (missing.length > 0) await this.#server.collect();
  }
}

const reads = /^(INFO|ROLE|PING|GET|LRANGE|SCAN|FCALL_RO|ACL WHOAMI|CLIENT (GETNAME|SETINFO))\b/i;

function isRead({ operations }: History, operation: Operation, { messages }: Output): boolean {
  if (operation.kind !== 'send' || !reads.test(operation.args.join(' '))) return false;
  const isTracking = operations.some((one) => one.kind === 'send' && /^tracking$/i.test(one.args[1] ?? ''));
  // Inside a transaction, both a queued and a refused command change the outcome.
  return !isTracking && /^(?!-|\+QUEUED)./.test(messages[0]?.text ?? '');
}
