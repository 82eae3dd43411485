import { entryOfRecord, isTagCounter } from '../layout/cacheable-tags.ts';
import type { Deferral } from './gate.ts';
import { commandsOf, isWrite, type Command, type Request } from './request.ts';

/** Keeps the requests of a {@link Deferral}, and those that must follow them because they use the same key. */
export class DeferredRequests {
  readonly deferral: Deferral;
  requests: Request[] = [];
  readonly #written = new Set<string>();
  readonly #read = new Set<string>();

  constructor(deferral: Deferral) {
    this.deferral = deferral;
  }

  /** Returns `false` if the request can be sent now. */
  add(request: Request): boolean {
    if (!this.mustWait(request)) return false;
    this.requests.push(request);
    for (const command of commandsOf(request))
      for (const key of keysOf(command)) (isWrite(command) ? this.#written : this.#read).add(key);
    return true;
  }

  mustWait(request: Request): boolean {
    const commands = commandsOf(request);
    if (request.options.isUrgent) return this.deferral === 'writes' && commands.some(isWrite);
    return commands.some((command) => isDeferred(command, this.deferral) || this.#conflicts(command));
  }

  #conflicts(command: Command): boolean {
    const writes = isWrite(command);
    // A record must not change before its entry, which would be valid meanwhile.
    const mustFollow = (key: string): boolean =>
      this.#read.has(key) || this.#written.has(entryOfRecord(key) ?? key);
    return keysOf(command).some((key) => this.#written.has(key) || (writes && mustFollow(key)));
  }
}

function isDeferred(command: Command, deferral: Deferral): boolean {
  // A scan must see the keys that are about to be stored.
  return command[0] === 'SCAN' || (deferral === 'writes' ? isWrite(command) : isInvalidation(command));
}

/** Deleting the record of an entry's tags invalidates nothing. If it waited, it could delete a newer entry's record. */
function isInvalidation(command: Command): boolean {
  if (command[0] === 'UNLINK') return keysOf(command).some((key) => entryOfRecord(key) === undefined);
  return isWrite(command) && keysOf(command).some(isTagCounter);
}

function keysOf(command: Command): readonly string[] {
  const [name] = command;
  if (name === 'SCAN' || name === 'INFO') return [];
  return name === 'EVAL' ? command.slice(3, 4) : command.slice(1, name === 'SET' ? 2 : undefined);
}
