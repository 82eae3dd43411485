import { createSecureContext, type TlsOptions } from 'node:tls';
import { SwitchmasterError, type DurableWriteOptions, type ReadReplicasOptions } from '@switchmaster/core';
import {
  checkDeploymentKeys,
  parseAddress,
  parseDurable,
  parseReadReplicas,
  resolverNames,
  validate,
} from '@switchmaster/core/internal';

/** Where to listen: a port, `host:port`, or the path of a Unix socket, which must contain a slash. */
export type ListenAddress = number | string;

/** An address in the form that `net.Server.listen()` takes. */
export type BoundAddress = { readonly host: string; readonly port: number } | { readonly path: string };

/** Options of {@link createProxy}. */
export interface ProxyOptions {
  /**
   * The listen address for connections to the master. A port without a host binds to 127.0.0.1, and port 0 picks a free
   * port.
   */
  readonly listen: ListenAddress;
  /**
   * The listen address for connections to a healthy replica, or to the master if no replica is healthy. A port without
   * a host uses the host of `listen`. Default: none.
   */
  readonly replicas?: ListenAddress | undefined;
  /** An HTTP address for `/livez`, `/readyz` and `/metrics`. A port alone uses the host of `listen`. Default: none. */
  readonly status?: ListenAddress | undefined;
  /** The permissions of the Unix sockets of `listen` and `replicas`, such as `0o660`. Default: from the umask. */
  readonly socketMode?: number | undefined;
  /** Options of `tls.createServer()`, for connections from clients. Default: plain TCP. */
  readonly tls?: TlsOptions | undefined;
  /**
   * Authenticates every client with the resolver's user and certificate, so clients need neither. Use it only if nothing
   * but your application can reach the proxy, as in a sidecar. Default: `false`, so each client authenticates itself.
   */
  readonly lendCredentials?: boolean | undefined;
  /** Acknowledges a write only when replicas have confirmed it. Otherwise the client gets an `IN_DOUBT` error. */
  readonly durable?: boolean | DurableWriteOptions | undefined;
  /** Sends the reads of clients at `listen` to a replica, except shortly after their own writes. Default: `false`. */
  readonly readReplicas?: boolean | ReadReplicasOptions | undefined;
  /** The maximum number of connected clients. Further clients get an error and are closed. Default: 10000. */
  readonly maxClients?: number | undefined;
  /**
   * The maximum number of bytes in queued commands and unread replies, across all clients. A client that exceeds the
   * limit is disconnected. Default: 268435456 (256 MiB).
   */
  readonly maxHeldBytes?: number | undefined;
  /**
   * How long a command waits for a server, in milliseconds. Then its client is closed. It first gets an error with the
   * reason, unless one of its pending commands may have run. Default: 60000.
   */
  readonly waitMs?: number | undefined;
}

export interface ProxySettings extends Pick<ProxyOptions, 'socketMode' | 'tls' | 'durable' | 'readReplicas'> {
  readonly listen: BoundAddress;
  readonly replicas: BoundAddress | undefined;
  readonly status: BoundAddress | undefined;
  readonly lendCredentials: boolean;
  /** Whether only clients with a certificate from the configured CA can connect. */
  readonly verifiesClients: boolean;
  readonly maxClients: number;
  readonly maxHeldBytes: number;
  readonly waitMs: number;
}

const optionNames = [
  'listen',
  'replicas',
  'status',
  'socketMode',
  'tls',
  'lendCredentials',
  'durable',
  'readReplicas',
  'maxClients',
  'maxHeldBytes',
  'waitMs',
] as const satisfies (keyof ProxyOptions)[];

const forResolver: validate.Hint = (keys) => `use the first argument: createProxy({ ${keys} }, { … })`;
const forProxy: validate.Hint = (keys) => `use the second argument: createProxy({ … }, { ${keys} })`;

export function checkSource(source: unknown): void {
  checkDeploymentKeys(source, {
    context: 'the first argument of createProxy()',
    forClient: 'configure the clients that connect to the proxy instead',
    hintFor: (key) => (optionNames.some((name) => name === key) ? forProxy : undefined),
  });
}

/** Validates everything up front, so that the error comes from `createProxy()` and not from the first client. */
export function parseProxyOptions(options: ProxyOptions): ProxySettings {
  validate.knownKeys(options, 'createProxy()', optionNames, (key) =>
    resolverNames.includes(key) ? forResolver : undefined,
  );
  const { replicas, status, tls, durable, readReplicas } = options;
  const listen = parseListenAddress(options.listen, 'listen', '127.0.0.1');
  const host = 'host' in listen ? listen.host : '127.0.0.1';
  const forReplicas = replicas === undefined ? undefined : parseListenAddress(replicas, 'replicas', host);
  return {
    listen,
    replicas: forReplicas,
    socketMode: parseSocketMode(options.socketMode, [listen, forReplicas]),
    status: status === undefined ? undefined : parseListenAddress(status, 'status', host),
    tls: tls && parseTls(tls),
    lendCredentials: validate.flag(options.lendCredentials, 'lendCredentials', false),
    // Without `ca`, Node.js accepts a certificate from any public CA.
    verifiesClients: Boolean(tls?.requestCert === true && tls.ca && tls.rejectUnauthorized !== false),
    durable: durable ? parseDurable(durable, 'master') : undefined,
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

function parseSocketMode(
  mode: unknown,
  addresses: readonly (BoundAddress | undefined)[],
): number | undefined {
  if (mode === undefined) return undefined;
  if (typeof mode !== 'number' || !Number.isInteger(mode) || mode < 0 || mode > 0o777)
    throw validate.invalid('socketMode', 'permissions up to 0o777, such as 0o660', validate.show(mode));
  if (addresses.some((address) => address && 'path' in address)) return mode;
  throw new SwitchmasterError(
    'INVALID_OPTION',
    '`socketMode` needs the path of a Unix socket in `listen` or `replicas`.',
  );
}

export function parseTls(tls: TlsOptions): TlsOptions {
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
