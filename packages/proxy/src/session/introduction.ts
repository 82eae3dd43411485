import { isMessage, type Beginning } from '../wire/reply.ts';
import { encode } from '../wire/command.ts';

interface Told {
  readonly words: readonly string[];
  /** How many answers are missing. */
  missing: number;
}

const tooOld =
  'RESET, without which every client would have the rights of the proxy: it takes Redis 6.2, or `lendCredentials`';

/** The commands that restore a session at a new server. The client sees none of their answers. */
export class Introduction {
  readonly bytes: Buffer;
  /** The command that the server has refused. Without it the client would have other rights or data. */
  refused: string | undefined;
  /** Whether the server has refused a script. */
  lacksScripts = false;
  readonly #told: Told[];

  /** `transaction`: the commands of an open transaction, as they were sent. */
  constructor(commands: readonly (readonly string[])[], transaction: readonly Buffer[]) {
    this.#told = [
      ...commands.map((words) => ({ words, missing: isSubscription(words) ? words.length - 1 : 1 })),
      ...transaction.map(() => ({ words: ['MULTI'], missing: 1 })),
    ];
    this.bytes = Buffer.concat([...commands.map(encode), ...transaction]);
  }

  get isOver(): boolean {
    return this.#told.length === 0;
  }

  /** Returns whether the client gets the message. It gets every message but the answers to the introduction. */
  hear(beginning: Beginning): boolean {
    const told = this.#told[0];
    if (!told || isMessage(beginning)) return true;
    const isRefused = beginning.type === 'error';
    if (isRefused) this.#refuse(told.words);
    told.missing = isRefused ? 0 : told.missing - 1;
    if (told.missing === 0) this.#told.shift();
    return false;
  }

  #refuse([name = '']: readonly string[]): void {
    if (name === 'SCRIPT') this.lacksScripts = true;
    // An older server may not know `CLIENT SETINFO`.
    else if (name !== 'CLIENT') this.refused ??= name === 'RESET' ? tooOld : name;
  }
}

function isSubscription([name = '']: readonly string[]): boolean {
  return name.endsWith('SUBSCRIBE');
}
