import { resolve } from 'node:path';
import type { ServerOptions } from '@switchmaster/core';
import type { ServerSettings } from './settings.ts';

/** The absolute paths of the PEM files whose content is in the option `tls`. */
export type TlsFiles = Partial<Record<'ca' | 'cert' | 'key', string>>;

/** Kept beside the options, because core rejects unknown ones. */
const files = new WeakMap<object, TlsFiles>();

export function recordTlsFiles(tls: object, { ca, cert, key }: ServerSettings): void {
  const paths = Object.entries({ ca, cert, key }).flatMap(([name, path]) =>
    path ? [[name, resolve(path)]] : [],
  );
  files.set(tls, Object.fromEntries(paths) as TlsFiles);
}

export function tlsFilesOf(tls: ServerOptions['tls']): TlsFiles {
  return (typeof tls === 'object' && files.get(tls)) || {};
}
