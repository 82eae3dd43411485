import { readFile } from 'node:fs/promises';
import { parseSetting } from '@switchmaster/core/internal';
import { asUsage, UsageError } from './errors.ts';

/** Does not block, since the file may be a pipe. `where` is the flag, variable or key that names the file. */
export async function readText(file: string, where: string): Promise<string> {
  const path = asUsage(() => parseSetting.path(file, where));
  try {
    return parseSetting.decode(await readFile(path));
  } catch (cause) {
    throw new UsageError(`${where}: cannot read the file: ${(cause as Error).message}`, { cause });
  }
}

/** In an older encoding a password would be another one. In comments and certificates it does no harm. */
export function expectDecoded(value: string, where: string): void {
  if (value.includes('\uFFFD'))
    throw new UsageError(`${where}: the file is neither UTF-8 nor UTF-16; save it as UTF-8`);
}
