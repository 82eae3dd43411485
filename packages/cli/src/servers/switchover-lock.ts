import { ReplyError } from '@switchmaster/core/internal/cli';
import type { ReconnectingConnection } from './reconnecting-connection.ts';

/**
 * The lock is a client name on the connection to the master, which a second switchover finds in `CLIENT LIST`. It
 * is released when the connection closes, even if the process is killed.
 */
const lockName = 'switchmaster-switchover';

/** Checks and takes the lock in one transaction, so only one of two simultaneous switchovers gets it. */
export async function acquireLock(master: ReconnectingConnection): Promise<boolean> {
  try {
    if ((await master.request('CLIENT', 'GETNAME')) === lockName) return true;
    const [others] = await master.transaction(['CLIENT', 'LIST'], ['CLIENT', 'SETNAME', lockName]);
    const holder = holderIn(others);
    if (holder === undefined) return true;
    await master.request('CLIENT', 'SETNAME', '');
    throw new Error(`another switchover is in progress, started from ${holder}`);
  } catch (error) {
    // If the ACL forbids these commands, continue without a lock.
    if (!(error instanceof ReplyError)) throw error;
    return false;
  }
}

/** The client address of the switchover that holds the lock, if any. */
export async function findLockHolder(master: ReconnectingConnection): Promise<string | undefined> {
  return holderIn(await master.request('CLIENT', 'LIST'));
}

function holderIn(list: unknown): string | undefined {
  const lines = typeof list === 'string' ? list.split('\n') : [];
  const line = lines.find((one) => one.includes(` name=${lockName} `));
  return line && (/ addr=(\S+)/.exec(line)?.[1] ?? 'an unknown address');
}
