import { formatAddress, type NodeAddress } from '@switchmaster/core';
import { sameAddress } from '@switchmaster/core/internal';
import { ReplyError, type Servers } from '@switchmaster/core/internal/cli';
import { query } from '../../servers/member.ts';
import { list } from '../../terminal/format.ts';
import { toRow, toStrings } from '../../servers/replies.ts';
import { awaitReadiness } from './readiness.ts';
import type { DrillContext, DrillTarget } from './target.ts';

/** Sends `SENTINEL FAILOVER` to one sentinel after another, until a failover may be running. */
export async function requestFailover(context: DrillContext): Promise<void> {
  const { sentinels, servers, denied } = await awaitReadiness(context);
  if (denied.length > 0)
    context.log(`Warning: it is unknown whether every replica has synchronized. Allow ${list(denied)}`);
  let failure: Error | undefined = new Error(
    'no sentinel is connected, so the failover cannot be started. Run "switchmaster doctor"',
  );
  for (const { address } of sentinels) {
    failure = await requestAt(servers, address);
    if (!failure) return;
  }
  throw failure;
}

/** Returns the error if this sentinel certainly runs no failover. Throws if the next one could start a second. */
async function requestAt(servers: Servers, address: NodeAddress): Promise<Error | undefined> {
  const connection = await servers.connect('sentinel', address).catch((error: unknown) => error as Error);
  if (connection instanceof Error) return connection;
  using sentinel = connection;
  const label = `sentinel ${formatAddress(address)}`;
  const reply = await query(sentinel, 'SENTINEL', 'FAILOVER', servers.name).catch((cause: unknown) => {
    const message = `${label} did not reply to SENTINEL FAILOVER, but may have started a failover. Run "switchmaster doctor"`;
    throw new Error(message, { cause });
  });
  if (!(reply instanceof ReplyError)) return undefined;
  if (reply.code !== 'INPROG') return reply;
  throw new Error(`${label} is already running a failover (INPROG). Try again when it has finished`);
}

/** What is missing from a complete failover, or `undefined` if the old master has been replaced and demoted. */
export async function unfinishedFailover(target: DrillTarget): Promise<string | undefined> {
  const { phase, master: current } = target.resolver.topology;
  const old = formatAddress(target.master);
  if (!current || sameAddress(current, target.master)) return `the master ${old} was not replaced`;
  if (phase !== 'following') return 'the failover did not end';
  try {
    return (await isOldMasterDemoted(target)) ? undefined : `the old master ${old} was not demoted`;
  } catch (error) {
    // A node closes its connections while it is being demoted.
    return `the old master ${old} did not report its role (${(error as Error).message})`;
  }
}

async function isOldMasterDemoted({ servers, master }: DrillTarget): Promise<boolean> {
  using node = await servers.connect('node', master);
  const role = await query(node, 'ROLE');
  if (!(role instanceof ReplyError)) return toStrings(role)[0] === 'slave';
  // `HELLO` needs no permission.
  return toRow(await node.request('HELLO', 2)).get('role') === 'replica';
}
