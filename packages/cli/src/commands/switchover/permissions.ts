import { ReplyError, type Servers } from '@switchmaster/core';
import { sentinelUsers } from '../../snapshot/client-list.ts';
import { clientRows, toStrings } from '../../servers/replies.ts';
import { ReconnectingConnection } from '../../servers/reconnecting-connection.ts';
import type { Plan } from './plan.ts';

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

/** Needed to abort a coordinated failover. */
const coordinationCommands: readonly Command[] = [['FAILOVER', 'ABORT']];

/** The additional commands that a sentinel runs on the master in a coordinated failover. */
const sentinelCommands: readonly Command[] = [
  ['MULTI'],
  ['CLIENT', 'PAUSE', '1', 'WRITE'],
  ['FAILOVER', 'TO', '127.0.0.1', '6379', 'TIMEOUT', '1'],
  ['EXEC'],
  ['CLIENT', 'UNPAUSE'],
];

/**
 * Uses `ACL DRYRUN` to find commands that our user or the sentinels' user may not run. Finds nothing if `ACL
 * DRYRUN` is forbidden or unknown (before Redis 7.0); a rejected command then rolls the switchover back.
 */
export async function findMissingPermissions(
  servers: Servers,
  { master, preferences, coordinated }: Plan,
): Promise<string[]> {
  const required = [
    {
      address: master,
      commands: [...masterCommands, ...(coordinated ? coordinationCommands : [])],
      coordinated,
    },
    ...preferences.map(({ address }) => ({ address, commands: replicaCommands, coordinated: false })),
  ];
  const found = await Promise.all(
    required.map(async ({ address, commands, coordinated: alsoSentinels }) => {
      using connection = new ReconnectingConnection(servers, 'node', address);
      return await forbiddenAt(connection, commands, alsoSentinels);
    }),
  );
  return found.flat();
}

async function forbiddenAt(
  connection: ReconnectingConnection,
  commands: readonly Command[],
  alsoSentinels: boolean,
): Promise<string[]> {
  const forbidden: string[] = [];
  const check = async (user: string, userLabel: string, command: Command): Promise<void> => {
    const reply = await connection.request('ACL', 'DRYRUN', user, ...command);
    if (reply !== 'OK')
      forbidden.push(
        `${userLabel} ${user} lacks the ACL permission for ${commandName(command)} on ${connection.label}`,
      );
  };
  try {
    const [own = 'default'] = toStrings([await connection.request('ACL', 'WHOAMI')]);
    for (const command of commands) await check(own, 'the user', command);
    const others = alsoSentinels ? sentinelUsers(clientRows(await connection.request('CLIENT', 'LIST'))) : [];
    for (const user of others.filter((one) => one !== own))
      for (const command of sentinelCommands) await check(user, "the sentinels' user", command);
  } catch (error) {
    if (!(error instanceof ReplyError)) throw error;
  }
  return forbidden;
}

function commandName([name, second]: Command): string {
  return name === 'CLIENT' || name === 'CONFIG' ? `${name} ${second}` : name;
}
