import { readFile } from 'node:fs/promises';
import { legacyHookDecode } from '@exodus/bytes/encoding-lite.js';
import { parseSetting } from '@switchmaster/core/internal';
import { asUsage, UsageError } from '../terminal/errors.ts';

/**
 * Reads UTF-8, or UTF-16 with a byte order mark, as PowerShell writes it. Reads asynchronously, because the file may be a
 * pipe. `origin` is the flag, variable or key that names the file.
 */
export async function readText(file: string, origin: string): Promise<string> {
  const path = asUsage(() => parseSetting.path(file, origin));
  try {
    return legacyHookDecode(await readFile(path));
  } catch (cause) {
    throw new UsageError(`${origin}: cannot read the file: ${(cause as Error).message}`, { cause });
  }
}

/** A file in another encoding would silently yield a wrong password. Only values are checked, because comments do no harm. */
export function expectDecoded(value: string, origin: string): void {
  if (value.includes('\uFFFD') || value.includes('\0'))
    throw new UsageError(
      `${origin}: the file is neither UTF-8 nor UTF-16 with a byte order mark; save it as UTF-8`,
    );
}
