import { stat } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import type { TlsOptions } from 'node:tls';
import { isDeepStrictEqual } from 'node:util';
import { UsageError } from '../../terminal/errors.ts';
import { readText } from '../../options/text-file.ts';

export interface CertificateFlags {
  readonly listenCert?: string;
  readonly listenKey?: string;
  readonly listenCa?: string;
}

export interface CertificateListener {
  /** May throw, for example if only one of the certificate and its key has been replaced so far. */
  onChange(tls: TlsOptions): void;
  onError(error: Error): void;
}

const pollMs = 2000;

/** The TLS options for clients, or `undefined` for plain TCP. */
export async function readCertificate(flags: CertificateFlags): Promise<TlsOptions | undefined> {
  const files = filesOf(flags);
  if (files.length === 0) return undefined;
  if (flags.listenCert === undefined || flags.listenKey === undefined)
    throw new UsageError('expected --listen-cert and --listen-key together');
  return { ...(await readAll(files)), requestCert: flags.listenCa !== undefined };
}

/**
 * Reports changed files until `signal` fires. It polls, because Kubernetes and certbot replace a symbolic link, which
 * a file watcher misses.
 */
export async function watchCertificate(
  flags: CertificateFlags,
  initial: TlsOptions,
  listener: CertificateListener,
  signal: AbortSignal,
): Promise<void> {
  const files = await withoutPipes(filesOf(flags));
  let current = initial;
  let lastError: string | undefined;
  while (await sleep(pollMs, true, { signal }).catch(() => false)) {
    try {
      const next = { ...current, ...(await readAll(files)) };
      if (!isDeepStrictEqual(next, current)) listener.onChange(next);
      current = next;
      lastError = undefined;
    } catch (error) {
      if ((error as Error).message !== lastError) listener.onError(error as Error);
      lastError = (error as Error).message;
    }
  }
}

type File = readonly [option: string, path: string];

function filesOf({ listenCert: cert, listenKey: key, listenCa: ca }: CertificateFlags): File[] {
  return Object.entries({ cert, key, ca }).filter((file): file is [string, string] => file[1] !== undefined);
}

async function readAll(files: readonly File[]): Promise<TlsOptions> {
  const contents = files.map(
    async ([name, path]) => [name, await readText(path, `--listen-${name}`)] as const,
  );
  return Object.fromEntries(await Promise.all(contents));
}

/** A pipe can be read only once. */
async function withoutPipes(files: readonly File[]): Promise<File[]> {
  const stats = await Promise.all(files.map(([, path]) => stat(path).catch(() => undefined)));
  return files.filter((_, index) => stats[index]?.isFile());
}
