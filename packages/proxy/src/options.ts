import { createSecureContext, type TlsOptions } from 'node:tls';
import {
  parseAddress,
  SwitchmasterError,
  type DurableOptions,
  type ReadReplicasOptions,
} from '@switchmaster/core';
import { parseDurable, parseReadReplicas } from '@switchmaster/core/adapter';
import { validate } from '@switchmaster/core/internal';

/** Where to listen: a port, `host:port`, or the path of a Unix socket, which must contain a slash. */
export type ListenAddress = number | string;

/** An address in the form that `net.Server.listen()` takes. */
export type BoundAddress = { readonly host: string; readonly port: number } | { readonly path: string };

/** Options of {@link createProxy}. */
export interface ProxyOptions {
  /** The address that leads to the master. A port alone binds to 127.0.0.1, and port 0 picks a free one. */
  readonly listen: ListenAddress;
  /**
   * An address that leads to a healthy replica, or to the master while there is none. A port alone uses the host of `listen`.
   * Default: none.
   */
  readonly replicas?: ListenAddress | undefined;
  /** An HTTP address for `/livez`, `/readyz` and `/metrics`. A port alone uses the host of `listen`. Default: none. */
  readonly status?: ListenAddress | undefined;
  /** Options of `tls.createServer()`, for connections from clients. Default: plain TCP. */
  readonly tls?: TlsOptions | undefined;
  /**
   * Gives clients the permissions of the resolver's user without a password. Use it only for an address that nothing but your
   * application can reach, as in a sidecar. Default: `false`, so each client authenticates as it would with a server.
   */
  readonly lendCredentials?: boolean | undefined;
  /** Acknowledges a write only when replicas have confirmed it. Otherwise the client gets an `IN_DOUBT` error. */
  readonly durable?: DurableOptions | undefined;
  /** Sends the reads of clients at `listen` to a replica, except shortly after their own writes. Default: `false`. */
  readonly readReplicas?: boolean | ReadReplicasOptions | undefined;
  /** The maximum number of connected clients. Further clients get an error and are closed. Default: 10000. */
  readonly maxClients?: number | undefined;
  /**
   * How many bytes of all clients together may wait for a server. A client that sends more gets an error and is closed.
   * Default: 268435456.
   */
  readonly maxHeldBytes?: number | undefined;
  /**
   * How long a command waits for a server, in milliseconds. Then its client gets an error with the reason and is closed.
   * Default: 60000.
   */
  readonly waitMs?: number | undefined;
}

export interface ProxySettings extends Pick<ProxyOptions, 'tls' | 'durable' | 'readReplicas'> {
  readonly listen: BoundAddress;
  readonly replicas: BoundAddress | undefined;
  readonly status: BoundAddress | undefined;
  readonly lendCredentials: boolean;
  readonly maxClients: number;
  readonly maxHeldBytes: number;
  readonly waitMs: number;
}

const optionNames = [
  'listen',
  'replicas',
  'status',
  'tls',
  'lendCredentials',
  'durable',
  'readReplicas',
  'maxClients',
  'maxHeldBytes',
  'waitMs',
] as const satisfies (keyof ProxyOptions)[];

/** Validates everything up front, so that the error comes from `createProxy()` and not from the first client. */
export function parseProxyOptions(options: ProxyOptions): ProxySettings {
  validate.knownKeys(options, 'createProxy()', optionNames);
  const { replicas, status, tls, durable, readReplicas } = options;
  const listen = parseListenAddress(options.listen, 'listen', '127.0.0.1');
  const host = 'host' in listen ? listen.host : '127.0.0.1';
  return {
    listen,
    replicas: replicas === undefined ? undefined : parseListenAddress(replicas, 'replicas', host),
    status: status === undefined ? undefined : parseListenAddress(status, 'status', host),
    tls: tls && parseTls(tls),
    lendCredentials: validate.flag(options.lendCredentials, 'lendCredentials', false),
    durable: durable && parseDurable(durable, 'master'),
    readReplicas: readReplicas && { afterWriteMs: parseReadReplicas(readReplicas, 'master') },
    maxClients: validate.count(options.maxClients, 'maxClients', 10_000),
    maxHeldBytes: validate.count(options.maxHeldBytes, 'maxHeldBytes', 256 * 1024 * 1024),
    waitMs: validate.duration(options.waitMs, 'waitMs', 60_000),
  };
}

export function parseListenAddress(value: unknown, option: string, host: string): BoundAddress {
  if (typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= 65_535)
    return { host, port: value };
  if (typeof value === 'string') {
    if (value.includes('/')) return { path: value };
    if (/^\d+$/.test(value)) return parseListenAddress(Number(value), option, host);
    try {
      return parseAddress(value, 6379);
    } catch {}
  }
  throw validate.invalid(option, 'a port, host:port or the path of a Unix socket', validate.show(value));
}

function parseTls(tls: TlsOptions): TlsOptions {
  try {
    createSecureContext(tls);
  } catch (cause) {
    // Node.js quotes the invalid value, which may be a private key.
    const reason = (cause as Error).message.replace(/\.? Received\b[^]*/, '');
    throw new SwitchmasterError('INVALID_OPTION', `\`tls\` expects options of tls.createServer(): ${reason}`);
  }
  if (tls.SNICallback ?? tls.pfx ?? (tls.cert && tls.key)) return tls;
  throw new SwitchmasterError(
    'INVALID_OPTION',
    '`tls` expects a certificate and its key. Set `cert` and `key`.',
  );
}
