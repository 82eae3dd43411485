import { type NodeAddress, ReplyError } from '@switchmaster/core';
import type { Line } from '../line.ts';

/**
 * Makes a master follow another one, and cuts off all that are connected to it: writes that wait there are never
 * answered, and clients ask the sentinels anew. All in one transaction, as sentinels do it, so that a client that
 * waits in `BLPOP` sees a lost connection and no `-UNBLOCKED`.
 */
export async function followInstead(line: Line, { host, port }: NodeAddress): Promise<void> {
  await line.transaction(
    ['REPLICAOF', host, port],
    ['CLIENT', 'KILL', 'TYPE', 'normal'],
    ['CLIENT', 'KILL', 'TYPE', 'pubsub'],
  );
  await rewriteConfig(line);
}

/** Saves the role, as sentinels do. That fails without a configuration file, or without the right. */
export async function rewriteConfig(line: Line): Promise<void> {
  await line.request('CONFIG', 'REWRITE').catch((error: unknown) => {
    if (!(error instanceof ReplyError)) throw error;
  });
}
