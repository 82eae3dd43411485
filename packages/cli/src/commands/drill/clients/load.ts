import * as nodeModule from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { UsageError } from '../../../terminal/errors.ts';

/**
 * Imports an optional package from `folder`. If it is not installed there, calls `fallback`, which imports it from the
 * CLI's own dependencies.
 */
export async function loadOptional<T>(
  name: string,
  fallback: () => Promise<T>,
  folder: string = process.cwd(),
): Promise<T> {
  const path = find(name, folder);
  if (path !== undefined) return (await import(pathToFileURL(path).href)) as T;
  try {
    return await fallback();
  } catch (cause) {
    if (!isMissing(cause)) throw cause;
    throw new UsageError(`--client: ${name} is not installed; run "npm install ${name}" in ${folder}`, {
      cause,
    });
  }
}

function find(name: string, folder: string): string | undefined {
  try {
    return nodeModule.createRequire(join(folder, 'package.json')).resolve(name);
  } catch (error) {
    if (isMissing(error)) return undefined;
    throw error;
  }
}

function isMissing(error: unknown): boolean {
  const { code } = error as NodeJS.ErrnoException;
  return code === 'MODULE_NOT_FOUND' || code === 'ERR_MODULE_NOT_FOUND';
}
