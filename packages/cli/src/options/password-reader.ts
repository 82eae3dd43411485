import { buffer } from 'node:stream/consumers';
import { legacyHookDecode } from '@exodus/bytes/encoding-lite.js';
import type { Context } from '../terminal/context.ts';
import { UsageError } from '../terminal/errors.ts';
import { expectDecoded, readText } from './text-file.ts';

/** Reads passwords from files, and from the lines of stdin. */
export class PasswordReader {
  readonly #context: Context;
  /** Several masters can need the same password, and a pipe can be read only once. */
  readonly #byOrigin = new Map<string, string>();
  #lines: string[] | undefined;

  constructor(context: Context) {
    this.#context = context;
  }

  /** `origin` is the flag that names the file. Each `-` takes the next line of stdin. */
  async read(file: string, origin: string): Promise<string> {
    const known = this.#byOrigin.get(origin);
    if (known !== undefined) return known;
    const [line = ''] = file === '-' ? await this.#take() : (await readText(file, origin)).split(/\r\n?|\n/);
    if (line === '') throw new UsageError(`${origin}: expected a password, got an empty line`);
    expectDecoded(line, origin);
    this.#byOrigin.set(origin, line);
    return line;
  }

  async #take(): Promise<string[]> {
    const { stdin } = this.#context;
    if (stdin.isTTY === true)
      throw new UsageError(
        'cannot read a password from a terminal, which would echo it. Pipe it to stdin, or use a file',
      );
    this.#lines ??= legacyHookDecode(await buffer(stdin)).split(/\r\n?|\n/);
    return this.#lines.splice(0, 1);
  }
}
