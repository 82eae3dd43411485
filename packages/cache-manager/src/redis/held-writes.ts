import { commandsOf, isWrite, type Command, type Request } from './request.ts';

const independentReads: ReadonlySet<string | undefined> = new Set(['GET', 'MGET', 'EXISTS', 'PTTL', 'INFO']);

/**
 * The requests that wait for a master that serves only reads. A write that was sent would block every read behind it on the
 * connection. A read waits only if it must see one of the waiting writes.
 */
export class HeldWrites {
  requests: Request[] = [];
  /** Until this time, they do not time out. */
  waitUntil = 0;
  readonly #keys = new Set<string>();

  /** Returns `false` if the request can be sent now. */
  add(request: Request): boolean {
    const commands = commandsOf(request);
    if (commands.every((command) => this.#canOvertake(command))) return false;
    this.requests.push(request);
    for (const command of commands.filter(isWrite)) for (const key of keysOf(command)) this.#keys.add(key);
    return true;
  }

  #canOvertake(command: Command): boolean {
    return independentReads.has(command[0]) && !keysOf(command).some((key) => this.#keys.has(key));
  }
}

function keysOf(command: Command): readonly string[] {
  if (command[0] === 'EVAL') return command.slice(3, 4);
  return command.slice(1, command[0] === 'SET' ? 2 : undefined);
}
