import { formatAddress, type NodeAddress } from '@switchmaster/core';
import { ReplyError, type Servers } from '@switchmaster/core/internal/cli';
import { endPause } from '../../temporary-settings/pause/apply.ts';
import { setDownAfter } from '../../temporary-settings/down-after.ts';
import { ReconnectingConnection } from '../../servers/reconnecting-connection.ts';
import { demoteAndKillClients, rewriteConfig } from '../../servers/reconfigure.ts';
import { temporaryDownAfterMs } from '../../temporary-settings/encoding.ts';
import { type Fix, settingNames } from '../../temporary-settings/fixes.ts';
import { quote } from '../../terminal/quote.ts';

/** The write pause of a demotion expires after this time, in case this process cannot lift it. */
const pauseMs = 3000;

/** A step of the plan, and the data that it deletes. */
export function describeStep(fix: Fix): string {
  if (fix.kind !== 'demote') return describeFix(fix);
  return `${describeFix(fix)}. This deletes every write that only ${formatAddress(fix.at)} has. To keep them, first back it up with the command that "switchmaster doctor" prints`;
}

/** Describes a fix in the imperative. */
export function describeFix(fix: Fix): string {
  const at = formatAddress(fix.at);
  switch (fix.kind) {
    case 'demote':
      return `make the second master ${at} a replica of ${formatAddress(fix.master)}, and disconnect its clients`;
    case 'priority':
    case 'ping-period':
      return `set ${settingNames[fix.kind]} of ${at} from ${fix.current} to ${fix.original}`;
    case 'down-after':
      return fix.original === undefined
        ? `restore down-after-milliseconds of sentinel ${at}, which is currently ${fix.current}`
        : `set down-after-milliseconds of sentinel ${at} from ${fix.current} to ${fix.original}`;
  }
}

/** Applies one fix on the server that it names. Throws if the server is unreachable or rejects the change. */
export async function applyFix(servers: Servers, name: string, fix: Fix): Promise<void> {
  using connection = new ReconnectingConnection(
    servers,
    fix.kind === 'down-after' ? 'sentinel' : 'node',
    fix.at,
  );
  switch (fix.kind) {
    case 'demote':
      await demote(connection, fix.master);
      return await rewriteConfig(connection);
    case 'priority':
    case 'ping-period':
      await connection.request('CONFIG', 'SET', settingNames[fix.kind], fix.original);
      return await rewriteConfig(connection);
    case 'down-after': {
      if (fix.original === undefined)
        throw new Error(
          `the original value is unknown. Set it with SENTINEL SET ${quote(name, 'redis-cli')} down-after-milliseconds <ms>`,
        );
      if (fix.current === temporaryDownAfterMs) return await setDownAfter(connection, name, fix.original);
      // Any other value is left over from a pause or from the guard. Repair runs only while the master is up.
      const isMasterUp = true;
      const [failure] = await endPause(
        servers,
        name,
        [{ at: fix.at, from: fix.current, to: fix.original }],
        isMasterUp,
      );
      if (failure !== undefined) throw new Error(failure);
    }
  }
}

/** Above `maxmemory`, Redis 6.2 and 7.0 reject every command in a transaction, unless writes are paused. */
async function demote(node: ReconnectingConnection, master: NodeAddress): Promise<void> {
  try {
    await demoteAndKillClients(node, master);
  } catch (error) {
    const isFull = error instanceof ReplyError && error.code === 'OOM';
    if (!isFull) throw error;
    await node.request('CLIENT', 'PAUSE', pauseMs, 'WRITE').catch(() => Promise.reject(error));
    try {
      await demoteAndKillClients(node, master);
    } finally {
      await node.request('CLIENT', 'UNPAUSE').catch(() => {});
    }
  }
}
