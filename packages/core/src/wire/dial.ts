import { connect as connectTcp, isIP, type LookupFunction, type Socket } from 'node:net';
import { connect as connectTls, TLSSocket, type ConnectionOptions } from 'node:tls';
import { formatAddress, type NodeAddress, type ServerKind } from '../address.ts';
import { deadline } from '../clock.ts';
import { markTransient, SwitchmasterError } from '../errors.ts';
import { CommandFallbacks } from './permissions.ts';
import type { CredentialsSource } from './credentials.ts';

/** How to get in at the sentinels, or at the nodes. */
export interface ParsedServerOptions {
  readonly credentials: CredentialsSource;
  readonly tls: ConnectionOptions | undefined;
  /** Looks host names up, at each connection. It may be the user's function, and throw. */
  readonly lookup: LookupFunction | undefined;
}

/** The settings that all connections of a deployment share. */
export interface DialOptions {
  /** The address to dial, computed at each connection. It may be the user's function, and throw. */
  readonly mapAddress: (address: NodeAddress) => NodeAddress;
  readonly connectTimeoutMs: number;
  readonly commandTimeoutMs: number;
  readonly credentialsTimeoutMs: number;
}

/** A server, and how to connect to it. */
export interface Endpoint extends ParsedServerOptions, DialOptions {
  readonly kind: ServerKind;
  /** The announced address, which identifies the server. */
  readonly address: NodeAddress;
  /** Which commands the server refuses. */
  readonly fallbacks: CommandFallbacks;
  /** There is no Sentinel, and the address may lead to another node later. */
  readonly isStandalone?: boolean;
}

/** The endpoint at an announced address, by the options for servers of its kind. */
export function endpointAt(
  address: NodeAddress,
  kind: ServerKind,
  server: ParsedServerOptions,
  { mapAddress, connectTimeoutMs, commandTimeoutMs, credentialsTimeoutMs }: DialOptions,
  fallbacks: CommandFallbacks = new CommandFallbacks(),
): Endpoint {
  const timeouts = { connectTimeoutMs, commandTimeoutMs, credentialsTimeoutMs };
  return { kind, address, mapAddress, ...server, ...timeouts, fallbacks };
}

/** `sentinel s1:26379`, for messages. */
export function describeEndpoint(endpoint: Endpoint): string {
  const announced = formatAddress(endpoint.address);
  const dialed = formatAddress(targetOf(endpoint) ?? endpoint.address);
  return `${endpoint.kind} ${announced}${dialed === announced ? '' : ` (dialled at ${dialed})`}`;
}

function targetOf({ address, mapAddress }: Endpoint): NodeAddress | undefined {
  try {
    return mapAddress(address);
  } catch {
    return undefined;
  }
}

/** Opens a TCP or TLS socket within the connect timeout, unless `signal` fires. It does not keep the process alive. */
export async function dial(endpoint: Endpoint, signal: AbortSignal): Promise<Socket> {
  const socket = open(endpoint, endpoint.mapAddress(endpoint.address));
  socket.unref().setNoDelay(true).setKeepAlive(true, 5000);
  return new Promise((resolve, reject) => {
    const cancelDeadline = deadline(endpoint.connectTimeoutMs, () =>
      fail(new Error(timeoutMessage(endpoint, socket)), markTransient),
    );
    const aborted = (): void => fail(new Error('no longer needed'));
    const settle = (): void => {
      cancelDeadline();
      signal.removeEventListener('abort', aborted);
    };
    const fail = (cause: Error, mark = (error: SwitchmasterError): Error => error): void => {
      settle();
      socket.destroy();
      reject(mark(dialError(endpoint, socket, cause)));
    };
    const failed = (cause: Error): void => fail(cause);
    const closed = (): void => fail(new Error('connection closed before it was ready'));
    if (signal.aborted) return aborted();
    signal.addEventListener('abort', aborted);
    socket.once('error', failed).once('close', closed);
    socket.once(endpoint.tls ? 'secureConnect' : 'connect', () => {
      settle();
      socket.off('error', failed).off('close', closed);
      socket.on('error', ignore);
      resolve(socket);
    });
  });
}

/** An `error` event without a listener would end the process. */
function ignore(): void {}

function open(endpoint: Endpoint, { host, port }: NodeAddress): Socket {
  const { address, tls, lookup } = endpoint;
  const target = { host, port, ...(lookup && { lookup: safeLookup(lookup) }) };
  return tls ? connectTls({ ...target, ...serverName(host, address.host), ...tls }) : connectTcp(target);
}

/** If `lookup` throws, `connect()` throws, and no listener hears of it. So its error goes to the callback. */
function safeLookup(lookup: LookupFunction): LookupFunction {
  return (host, options, callback) => {
    try {
      lookup(host, options, callback);
    } catch (error) {
      process.nextTick(callback, error, []);
    }
  };
}

/** The first host that is a name: TLS allows no IP address as a server name. */
function serverName(...hosts: readonly string[]): { servername?: string } {
  const servername = hosts.find((host) => !isIP(host));
  return servername === undefined ? {} : { servername };
}

/** A plain server takes the first bytes of TLS for the start of a command, and waits for the rest. */
function timeoutMessage({ kind, tls, connectTimeoutMs }: Endpoint, socket: Socket): string {
  if (!tls || socket.connecting) return `no connection within ${connectTimeoutMs} ms`;
  return `no TLS handshake within ${connectTimeoutMs} ms (if its port is a plain one, leave out \`${kind}.tls\`)`;
}

function dialError(endpoint: Endpoint, socket: Socket, cause: Error): SwitchmasterError {
  const { kind } = endpoint;
  const why = describeCertificateError(kind, socket, cause) ?? describeTlsError(kind, cause);
  if (why !== undefined) {
    return new SwitchmasterError('PROTOCOL_ERROR', `${describeEndpoint(endpoint)} ${why}`, { cause });
  }
  const code = kind === 'sentinel' ? 'SENTINELS_UNREACHABLE' : 'MASTER_UNREACHABLE';
  return new SwitchmasterError(
    code,
    `${describeEndpoint(endpoint)} cannot be reached: ${causeMessage(cause)}`,
    { cause },
  );
}

/** If a name has several addresses, the error has no message, but an error for each of them. */
function causeMessage(cause: Error): string {
  if (!(cause instanceof AggregateError)) return cause.message;
  return cause.errors.map((error: unknown) => (error as Error).message).join(', ');
}

function describeCertificateError(kind: ServerKind, socket: Socket, cause: Error): string | undefined {
  if (!(socket instanceof TLSSocket && (socket.authorizationError as unknown))) return undefined;
  return `shows a certificate that is not accepted: ${cause.message}; check \`${kind}.tls\`, its \`ca\` and \`servername\``;
}

/** The problem with TLS, if any. With TLS 1.3, a server refuses a client's certificate after the handshake. */
export function describeTlsError(kind: ServerKind, cause: Error): string | undefined {
  const { code = '', reason = cause.message } = cause as NodeJS.ErrnoException & { readonly reason?: string };
  if (code !== 'EPROTO' && !code.startsWith('ERR_SSL')) return undefined;
  if (code.includes('_ALERT_'))
    return `refuses our TLS: ${reason}; check \`${kind}.tls\`, its \`cert\` and \`key\``;
  return `does not speak TLS; leave out \`${kind}.tls\` or name its TLS port`;
}
