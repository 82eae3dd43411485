import { connect as connectTcp, isIP, type LookupFunction, type Socket } from 'node:net';
import { connect as connectTls, TLSSocket, type ConnectionOptions } from 'node:tls';
import { formatAddress, type NodeAddress, type ServerKind } from '../address.ts';
import { deadline } from '../clock.ts';
import { asPassing, SwitchmasterError } from '../errors.ts';
import { Access } from './access.ts';
import type { CredentialsSource } from './credentials.ts';
import { deliver, readBuffer, takeOut } from './read-buffer.ts';

/** How to get in at the sentinels, or at the nodes. */
export interface CheckedServer {
  readonly credentials: CredentialsSource;
  readonly tls: ConnectionOptions | undefined;
  /** Looks host names up, at each connection. It may be the user's function, and throw. */
  readonly lookup: LookupFunction | undefined;
}

/** The settings that all connections of a deployment share. */
export interface Dialling {
  /** The address to dial, computed at each connection. It may be the user's function, and throw. */
  readonly mapAddress: (address: NodeAddress) => NodeAddress;
  readonly connectTimeoutMs: number;
  readonly commandTimeoutMs: number;
  readonly credentialsTimeoutMs: number;
}

/** A server, and how to connect to it. */
export interface Endpoint extends CheckedServer, Dialling {
  readonly kind: ServerKind;
  /** The announced address, which identifies the server. */
  readonly address: NodeAddress;
  /** Which commands the server refuses. */
  readonly access: Access;
  /** There is no Sentinel, and the address may lead to another node later. */
  readonly isAlone?: boolean;
}

/** The endpoint at an announced address, by the options for servers of its kind. */
export function endpointAt(
  address: NodeAddress,
  kind: ServerKind,
  server: CheckedServer,
  { mapAddress, connectTimeoutMs, commandTimeoutMs, credentialsTimeoutMs }: Dialling,
  access: Access = new Access(),
): Endpoint {
  const timeouts = { connectTimeoutMs, commandTimeoutMs, credentialsTimeoutMs };
  return { kind, address, mapAddress, ...server, ...timeouts, access };
}

/** `sentinel s1:26379`, for messages. */
export function nameOf(endpoint: Endpoint): string {
  const announced = formatAddress(endpoint.address);
  const dialled = formatAddress(targetOf(endpoint) ?? endpoint.address);
  return `${endpoint.kind} ${announced}${dialled === announced ? '' : ` (dialled at ${dialled})`}`;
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
    const inTime = deadline(endpoint.connectTimeoutMs, () =>
      fail(new Error(late(endpoint, socket)), asPassing),
    );
    const aborted = (): void => fail(new Error('no longer needed'));
    const settle = (): void => {
      inTime();
      signal.removeEventListener('abort', aborted);
    };
    const fail = (cause: Error, mark = (error: SwitchmasterError): Error => error): void => {
      settle();
      socket.destroy();
      reject(mark(unreachable(endpoint, socket, cause)));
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
  const onread = { buffer: readBuffer, callback: (length: number) => deliver(socket, takeOut(length)) };
  const target = { host, port, onread, ...(lookup && { lookup: guarded(lookup) }) };
  const socket: Socket = tls
    ? connectTls({ ...target, ...serverName(host, address.host), ...tls })
    : connectTcp(target);
  return socket;
}

/** If `lookup` throws, `connect()` throws, and no listener hears of it. So its error goes to the callback. */
function guarded(lookup: LookupFunction): LookupFunction {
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
function late({ kind, tls, connectTimeoutMs }: Endpoint, socket: Socket): string {
  if (!tls || socket.connecting) return `no connection within ${connectTimeoutMs} ms`;
  return `no TLS handshake within ${connectTimeoutMs} ms (if its port is a plain one, leave out \`${kind}.tls\`)`;
}

function unreachable(endpoint: Endpoint, socket: Socket, cause: Error): SwitchmasterError {
  const { kind } = endpoint;
  const why = certificateProblem(kind, socket, cause) ?? problemOfTls(kind, cause);
  if (why !== undefined) {
    return new SwitchmasterError('PROTOCOL_ERROR', `${nameOf(endpoint)} ${why}`, { cause });
  }
  const code = kind === 'sentinel' ? 'SENTINELS_UNREACHABLE' : 'MASTER_UNREACHABLE';
  return new SwitchmasterError(code, `${nameOf(endpoint)} cannot be reached: ${whyOf(cause)}`, { cause });
}

/** If a name has several addresses, the error has no message, but an error for each of them. */
function whyOf(cause: Error): string {
  if (!(cause instanceof AggregateError)) return cause.message;
  return cause.errors.map((error: unknown) => (error as Error).message).join(', ');
}

function certificateProblem(kind: ServerKind, socket: Socket, cause: Error): string | undefined {
  if (!(socket instanceof TLSSocket && (socket.authorizationError as unknown))) return undefined;
  return `shows a certificate that is not accepted: ${cause.message}; check \`${kind}.tls\`, its \`ca\` and \`servername\``;
}

/** The problem with TLS, if any. With TLS 1.3, a server refuses a client's certificate after the handshake. */
export function problemOfTls(kind: ServerKind, cause: Error): string | undefined {
  const { code = '', reason = cause.message } = cause as NodeJS.ErrnoException & { readonly reason?: string };
  if (code !== 'EPROTO' && !code.startsWith('ERR_SSL')) return undefined;
  if (code.includes('_ALERT_'))
    return `refuses our TLS: ${reason}; check \`${kind}.tls\`, its \`cert\` and \`key\``;
  return `does not speak TLS; leave out \`${kind}.tls\` or name its TLS port`;
}
