import type { Context } from '../context.ts';
import { UsageError } from '../errors.ts';
import { expectDecoded, readText } from '../text-file.ts';

/** Reads passwords from files, and from the lines of stdin. */
export class PasswordReader {
  readonly #context: Context;
  #lines: string[] | undefined;

  constructor(context: Context) {
    this.#context = context;
  }

  /** `where` is the flag that names the file. Each `-` takes the next line of stdin. */
  async read(file: string, where: string): Promise<string> {
    const [line = ''] = file === '-' ? await this.#take() : (await readText(file, where)).split(/\r?\n/);
    if (line === '') throw new UsageError(`${where}: expected a password, got an empty line`);
    expectDecoded(line, where);
    return line;
  }

  async #take(): Promise<string[]> {
    const { stdin } = this.#context;
    if (stdin.isTTY === true)
      throw new UsageError(
        'a password from stdin: expected a pipe or a file, got a terminal, which would show it',
      );
    this.#lines ??= (await stdin.setEncoding('utf8').toArray()).join('').split(/\r?\n/);
    return this.#lines.splice(0, 1);
  }
}
