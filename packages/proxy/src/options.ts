import { createSecureContext, type TlsOptions } from 'node:tls';
import { parseAddress, SwitchmasterError } from '@switchmaster/core';
import { validate } from '@switchmaster/core/internal';

/** Where to listen: a port, `host:port`, or the path of a unix socket, which has a slash. */
export type Listen = number | string;

/** Options of {@link createProxy}. */
export interface ProxyOptions {
  /** Where clients are led to the master. A port alone is one of 127.0.0.1, and port 0 any free one. */
  readonly listen: Listen;
  /**
   * Where clients are led to a healthy replica, and to the master while there is none. A port alone is one of the host in
   * `listen`. Default: nowhere.
   */
  readonly replicas?: Listen | undefined;
  /** Where `/livez`, `/readyz` and `/metrics` are, on HTTP; a port alone as for `replicas`. Default: nowhere. */
  readonly status?: Listen | undefined;
  /** Options of `tls.createServer()`, for clients. Default: plain TCP. */
  readonly tls?: TlsOptions | undefined;
  /**
   * Gives clients the rights of the resolver's `node.username` without a password. For listeners that only the application
   * reaches, such as a sidecar's. Default `false`: each client authenticates as it does at a server.
   */
  readonly lendCredentials?: boolean | undefined;
  /** How many clients may be connected. Any further client gets an error and is closed. Default 10000. */
  readonly maxClients?: number | undefined;
  /**
   * How many bytes of all clients may wait for a server. A client that sends more gets an error and is closed. Default
   * 268435456.
   */
  readonly maxHeldBytes?: number | undefined;
  /**
   * How long a client that has sent something waits for a server, in milliseconds. Then it gets an error that says why
   * there is none, and is closed. Default 60000.
   */
  readonly waitMs?: number | undefined;
}

/** What `net.Server.listen()` takes. */
export type Place = { readonly host: string; readonly port: number } | { readonly path: string };

export interface CheckedProxyOptions {
  readonly listen: Place;
  readonly replicas: Place | undefined;
  readonly status: Place | undefined;
  readonly tls: TlsOptions | undefined;
  readonly lendCredentials: boolean;
  readonly maxClients: number;
  readonly maxHeldBytes: number;
  readonly waitMs: number;
}

const names = [
  'listen',
  'replicas',
  'status',
  'tls',
  'lendCredentials',
  'maxClients',
  'maxHeldBytes',
  'waitMs',
] as const satisfies (keyof ProxyOptions)[];

/** Checks all options when the proxy is created, so that the error comes from the call that has them. */
export function checkProxyOptions(options: ProxyOptions): CheckedProxyOptions {
  validate.knownKeys(options, 'createProxy()', names);
  const { replicas, status, tls } = options;
  const listen = place(options.listen, 'listen', '127.0.0.1');
  const host = 'host' in listen ? listen.host : '127.0.0.1';
  return {
    listen,
    replicas: replicas === undefined ? undefined : place(replicas, 'replicas', host),
    status: status === undefined ? undefined : place(status, 'status', host),
    tls: tls && checkTls(tls),
    lendCredentials: validate.flag(options.lendCredentials, 'lendCredentials', false),
    maxClients: validate.count(options.maxClients, 'maxClients', 10_000),
    maxHeldBytes: validate.count(options.maxHeldBytes, 'maxHeldBytes', 256 * 1024 * 1024),
    waitMs: validate.duration(options.waitMs, 'waitMs', 60_000),
  };
}

export function place(value: unknown, option: string, host: string): Place {
  if (typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= 65_535) {
    return { host, port: value };
  }
  if (typeof value === 'string') {
    if (value.includes('/')) return { path: value };
    if (/^\d+$/.test(value)) return place(Number(value), option, host);
    try {
      return parseAddress(value, 6379);
    } catch {}
  }
  throw validate.invalid(option, 'a port, host:port or the path of a unix socket', validate.show(value));
}

/** Fails now if a certificate or key cannot be read. Otherwise each client would fail. */
function checkTls(tls: TlsOptions): TlsOptions {
  try {
    createSecureContext(tls);
  } catch (cause) {
    const why = (cause as Error).message.replace(/\.? Received\b[^]*/, '');
    throw new SwitchmasterError('INVALID_OPTION', `\`tls\` expects options of tls.createServer(): ${why}`);
  }
  if (tls.SNICallback ?? tls.pfx ?? (tls.cert && tls.key)) return tls;
  throw new SwitchmasterError('INVALID_OPTION', '`tls` expects a certificate and its key: `cert` and `key`');
}
