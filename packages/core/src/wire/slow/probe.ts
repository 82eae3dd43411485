import { now, sleep } from '../../clock.ts';
import { isSilence } from '../../errors.ts';
import { dial, type Endpoint } from '../dial.ts';

/** The fatal TLS alert `user_canceled`. A server closes the connection when it reads it, without using its key. */
const cancelAlert = Buffer.from([0x15, 0x03, 0x01, 0x00, 0x02, 0x02, 0x5a]);

/** The least time that an earlier handshake or reply gets to complete after the server has responded. */
const minGraceMs = 100;

/**
 * Resolves with `true` once an address has responded to a new connection, and an earlier handshake or reply has had time
 * to complete. A server handles connections in order. So if that is still pending, its connection leads to another server
 * behind a load balancer, or was dropped.
 */
export async function respondsToNewConnection(endpoint: Endpoint, signal: AbortSignal): Promise<boolean> {
  const startedAt = now();
  if (!(await closesOnAlert(endpoint, signal))) return false;
  await sleep(Math.max(minGraceMs, now() - startedAt), signal);
  return !signal.aborted;
}

async function closesOnAlert(endpoint: Endpoint, signal: AbortSignal): Promise<boolean> {
  const lookup = endpoint.tls?.lookup ?? endpoint.lookup;
  try {
    const socket = await dial({ ...endpoint, tls: undefined, lookup }, signal);
    signal.addEventListener('abort', () => socket.destroy());
    if (signal.aborted) socket.destroy();
    socket.resume().write(cancelAlert);
    await new Promise((resolve) => socket.once('close', resolve));
    return true;
  } catch (error) {
    return !isSilence(error as Error);
  }
}
