import { ReplyError } from '@switchmaster/core';
import type { ReconnectingConnection } from '../reconnecting-connection.ts';
import { queryRole } from './role.ts';
import type { SwitchoverContext } from './context.ts';

/**
 * A running switchover gives this name to its connection to the master, and a second switchover then leaves the master
 * alone. A server does not say who paused its writes. The name ends with the connection, and so with the process.
 */
const lockName = 'switchmaster-switchover';

/** Takes the master for this switchover, unless another one has it. */
export async function claim({ master, plan }: SwitchoverContext): Promise<string> {
  await acquireLock(master);
  if ((await queryRole(master)).kind === 'master') return `${master.label} is ours to switch`;
  throw new Error(`${master.label} is no master of ${plan.name} any more`);
}

/** Checks and claims in one transaction, so that one of two simultaneous switchovers wins. */
export async function acquireLock(master: ReconnectingConnection): Promise<void> {
  try {
    if ((await master.request('CLIENT', 'GETNAME')) === lockName) return;
    const [others] = await master.transaction(['CLIENT', 'LIST'], ['CLIENT', 'SETNAME', lockName]);
    const holder = holderIn(others);
    if (holder === undefined) return;
    await master.request('CLIENT', 'SETNAME', '');
    throw new Error(`another switchover is under way, from ${holder}`);
  } catch (error) {
    // A user without the right to ask goes on without a claim.
    if (!(error instanceof ReplyError)) throw error;
  }
}

/** From where a switchover of this master runs, if one does. */
export async function findLockHolder(master: ReconnectingConnection): Promise<string | undefined> {
  return holderIn(await master.request('CLIENT', 'LIST'));
}

function holderIn(list: unknown): string | undefined {
  const lines = typeof list === 'string' ? list.split('\n') : [];
  const line = lines.find((one) => one.includes(` name=${lockName} `));
  return line && (/ addr=(\S+)/.exec(line)?.[1] ?? 'an unknown address');
}
