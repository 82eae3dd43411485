import { ReplyError } from '@switchmaster/core';
import type { ReconnectingConnection } from '../reconnecting-connection.ts';
import { parseInfo } from '../replies.ts';
import type { SwitchoverContext } from './context.ts';
import { FatalError } from './poll.ts';

/** Returns `undefined` if the user may not run `INFO`. */
export async function queryRunId(node: ReconnectingConnection): Promise<string | undefined> {
  const reply = await node.request('INFO', 'server').catch((error: unknown) => {
    if (error instanceof ReplyError && /^(NOPERM|ERR unknown command)/.test(error.message)) return null;
    throw error;
  });
  return parseInfo(reply).get('run_id');
}

/** Only the process that has caught up with the old master is known to have every write. */
export async function assertNoRestart({ candidate, progress }: SwitchoverContext): Promise<true> {
  if (progress.runId === undefined || progress.runId === (await queryRunId(candidate))) return true;
  throw new FatalError(`${candidate.label} has restarted, and may have lost data`);
}
