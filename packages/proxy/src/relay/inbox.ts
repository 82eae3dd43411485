import { MessageCounter } from '@switchmaster/core/adapter';
import type { Session } from '../session/session.ts';
import { endOfCommand, nonsense, partial, skipBlanks } from '../wire/command.ts';

/** Commands that are sent together. */
export interface Batch {
  readonly bytes: Buffer;
  /** How many commands begin in it. */
  readonly commands: number;
}

/** A longer command is sent in parts, as they arrive. */
const longestWhole = 1024 * 1024;
const nothing = Buffer.alloc(0);

/** The bytes of a client that no server has received yet. Commands are sent whole, so that no old master has half of one. */
export class Inbox {
  #bytes: Buffer = nothing;
  /** Finds the end of a long command whose beginning was sent. */
  #begun: MessageCounter | undefined;
  /** The client has broken the protocol. All further bytes go to the server unread. */
  #isNonsense = false;

  get length(): number {
    return this.#bytes.length;
  }

  /** Whether a server has received only the beginning of a command. */
  get isInPart(): boolean {
    return this.#isNonsense || this.#begun !== undefined;
  }

  add(chunk: Buffer): void {
    this.#bytes = this.#bytes.length === 0 ? chunk : Buffer.concat([this.#bytes, chunk]);
  }

  /** The server has not run this command: it will be sent again, before all others. */
  putBack(command: Buffer): void {
    this.#bytes = Buffer.concat([command, this.#bytes]);
  }

  /** Takes whole commands, at most `room`, and tells `session` of each. */
  take(room: number, session: Session): Batch | undefined {
    if (this.isInPart) return this.#takePart(0);
    const bytes = this.#bytes;
    const parts: Buffer[] = [];
    let commands = 0;
    let from = 0;
    let at = skipBlanks(bytes, 0);
    while (commands < room && at < bytes.length && session.takesMore) {
      const end = endOfCommand(bytes, at);
      if (end === nonsense || (end === partial && bytes.length - at > longestWhole)) {
        if (commands > 0) break;
        return this.#begin(end === nonsense, session);
      }
      if (end === partial) break;
      const instead = session.ask(bytes, at, end);
      if (instead) {
        parts.push(bytes.subarray(from, at), instead);
        from = end;
      }
      commands++;
      at = skipBlanks(bytes, end);
    }
    this.#bytes = at === bytes.length ? nothing : bytes.subarray(at);
    if (commands === 0) return undefined;
    const rest = from === 0 && at === bytes.length ? bytes : bytes.subarray(from, at);
    return { bytes: parts.length === 0 ? rest : Buffer.concat([...parts, rest]), commands };
  }

  #begin(isNonsense: boolean, session: Session): Batch | undefined {
    session.askInPart(this.#bytes, isNonsense);
    this.#isNonsense = isNonsense;
    this.#begun = new MessageCounter();
    return this.#takePart(1);
  }

  #takePart(commands: number): Batch | undefined {
    const bytes = this.#bytes;
    if (bytes.length === 0) return undefined;
    const end = this.#isNonsense ? bytes.length : (this.#begun?.readOne(bytes, 0) ?? 0);
    if (this.#begun?.isBetween === true) this.#begun = undefined;
    this.#bytes = bytes.subarray(end);
    return { bytes: bytes.subarray(0, end), commands };
  }
}
