import type { NodeAddress } from '@switchmaster/core';
import { ReplyError, type Servers } from '@switchmaster/core/internal/cli';
import { toStrings } from '../../servers/replies.ts';
import { ReconnectingConnection } from '../../servers/reconnecting-connection.ts';
import type { Plan } from './plan.ts';
import { describeRenamed } from './renamed.ts';

type Command = readonly [string, ...string[]];

const masterCommands: readonly Command[] = [
  ['CLIENT', 'PAUSE', '1', 'WRITE'],
  ['CLIENT', 'UNPAUSE'],
  ['CLIENT', 'KILL', 'TYPE', 'normal'],
  ['REPLICAOF', 'NO', 'ONE'],
  ['MULTI'],
  ['EXEC'],
];
const replicaCommands: readonly Command[] = [['CONFIG', 'SET', 'replica-priority', '1']];

/** Finds commands that our user may not run. */
export async function findMissingPermissions(servers: Servers, plan: Plan): Promise<string[]> {
  const found = await Promise.all([
    checkMaster(servers, plan),
    ...plan.preferences.map(({ address }) => checkReplica(servers, address)),
  ]);
  return found.flat();
}

async function checkMaster(servers: Servers, { master, candidate }: Plan): Promise<string[]> {
  using connection = new ReconnectingConnection(servers, 'node', master);
  return (await dryRun(connection, masterCommands)) ?? (await probeDemotion(connection, candidate));
}

async function checkReplica(servers: Servers, address: NodeAddress): Promise<string[]> {
  using connection = new ReconnectingConnection(servers, 'node', address);
  return (await dryRun(connection, replicaCommands)) ?? [];
}

/** Returns `undefined` if `ACL DRYRUN` gives no result: it is forbidden or unknown (before Redis 7.0), or a command is renamed. */
async function dryRun(
  connection: ReconnectingConnection,
  commands: readonly Command[],
): Promise<string[] | undefined> {
  const forbidden: string[] = [];
  try {
    const [user = 'default'] = toStrings([await connection.request('ACL', 'WHOAMI')]);
    for (const command of commands) {
      if ((await connection.request('ACL', 'DRYRUN', user, ...command)) === 'OK') continue;
      forbidden.push(
        `the user ${user} lacks the ACL permission for ${commandName(command)} on ${connection.label}`,
      );
    }
  } catch (error) {
    if (!(error instanceof ReplyError)) throw error;
    if (forbidden.length === 0) return undefined;
  }
  return forbidden;
}

/**
 * Tries the commands of the demotion, which comes too late for a rollback. Redis checks a permission before the
 * arguments, so an invalid port, an invalid client type and an empty transaction test it without changing anything.
 */
async function probeDemotion(master: ReconnectingConnection, candidate: NodeAddress): Promise<string[]> {
  const probes: readonly Command[] = [
    ['REPLICAOF', candidate.host, 'invalid'],
    ['CLIENT', 'KILL', 'TYPE', 'invalid'],
    ['MULTI'],
    ['EXEC'],
  ];
  const reasons: string[] = [];
  for (const command of probes) {
    await master.request(...command).catch((error: unknown) => {
      if (!(error instanceof ReplyError)) throw error;
      // A denied `EXEC` has the code `EXECABORT`, and names `NOPERM` as its cause.
      if (error.message.includes('NOPERM'))
        reasons.push(`the user lacks the ACL permission for ${commandName(command)} on ${master.label}`);
      if (error.message.includes('unknown command')) reasons.push(describeRenamed(master.label, command[0]));
    });
  }
  return reasons;
}

function commandName([name, second]: Command): string {
  return name === 'CLIENT' || name === 'CONFIG' ? `${name} ${second}` : name;
}
