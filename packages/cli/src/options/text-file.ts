import { readFile } from 'node:fs/promises';
import { parseSetting } from '@switchmaster/core/internal';
import { asUsage, UsageError } from '../terminal/errors.ts';

/** Reads asynchronously, because the file may be a pipe. `origin` is the flag, variable or key that names the file. */
export async function readText(file: string, origin: string): Promise<string> {
  const path = asUsage(() => parseSetting.path(file, origin));
  try {
    return parseSetting.decode(await readFile(path));
  } catch (cause) {
    throw new UsageError(`${origin}: cannot read the file: ${(cause as Error).message}`, { cause });
  }
}

/**
 * Throws if a value contains characters that could not be decoded. A file in a legacy encoding would otherwise silently
 * yield a wrong password.
 */
export function expectDecoded(value: string, origin: string): void {
  if (value.includes('\uFFFD'))
    throw new UsageError(`${origin}: the file is neither UTF-8 nor UTF-16; save it as UTF-8`);
}
