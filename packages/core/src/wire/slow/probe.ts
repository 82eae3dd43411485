import { now, sleep } from '../../clock.ts';
import { dial, peerOf, type Endpoint } from '../dial.ts';

/** The fatal TLS alert `user_canceled`. A server closes the connection when it reads it, without using its key. */
const cancelAlert = Buffer.from([0x15, 0x03, 0x01, 0x00, 0x02, 0x02, 0x5a]);

/** The least time that an earlier handshake gets to complete after the server has responded. */
const minGraceMs = 100;

/**
 * - `silent`: the address has not responded, or a local error has prevented the connection.
 * - `responded`: it has.
 * - `moved`: the response has come from another IP address or port than `earlierPeer`.
 */
export type ProbeResult = 'silent' | 'responded' | 'moved';

/**
 * Opens a TCP connection that costs the server no handshake. Abort `signal` when the wait for an earlier handshake ends. A
 * server handles connections in order. So if the address responds first, the earlier connection is stuck or leads to another
 * server, unless a router has responded. The result follows a response after a grace period, or at the abort.
 */
export async function probe(
  endpoint: Endpoint,
  signal: AbortSignal,
  earlierPeer?: string,
): Promise<ProbeResult> {
  const startedAt = now();
  const peers = await sendAlert(endpoint, signal);
  if (!peers) return 'silent';
  await sleep(Math.max(minGraceMs, now() - startedAt), signal);
  return earlierPeer && peers.length > 0 && !peers.includes(earlierPeer) ? 'moved' : 'responded';
}

/** Resolves with the peers that were tried if the other side closes or refuses the connection, and else with `undefined`. */
async function sendAlert(endpoint: Endpoint, signal: AbortSignal): Promise<string[] | undefined> {
  try {
    const socket = await dial({ ...endpoint, skipsHandshake: true }, signal);
    const peer = peerOf(socket);
    signal.addEventListener('abort', () => socket.destroy());
    if (signal.aborted) socket.destroy();
    socket.resume().write(cancelAlert);
    await new Promise((resolve) => socket.once('close', resolve));
    if (signal.aborted) return undefined;
    return peer ? [peer] : [];
  } catch (error) {
    const errors = errorsOf((error as Error).cause);
    return errors.some(isRejectedByPeer)
      ? errors.flatMap(({ address, port }) => peerOf({ remoteAddress: address, remotePort: port }) ?? [])
      : undefined;
  }
}

type ConnectError = NodeJS.ErrnoException & { readonly address?: string; readonly port?: number };

/** If a host name has several addresses, each has its own error. */
function errorsOf(cause: unknown): ConnectError[] {
  return cause instanceof AggregateError ? cause.errors.flatMap(errorsOf) : [Object(cause) as ConnectError];
}

/** A DNS lookup can fail with the same codes. */
function isRejectedByPeer({ code, syscall }: ConnectError): boolean {
  return syscall === 'connect' && (code === 'ECONNREFUSED' || code === 'ECONNRESET');
}
