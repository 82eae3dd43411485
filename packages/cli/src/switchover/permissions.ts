import { ReplyError, type Servers } from '@switchmaster/core';
import { sentinelUsers } from '../doctor/missing-permissions.ts';
import { toStrings } from '../replies.ts';
import { ReconnectingConnection } from '../reconnecting-connection.ts';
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

/** Needed to call a hand-over off. */
const coordinationCommands: readonly Command[] = [['FAILOVER', 'ABORT']];

/** The further commands that sentinels run at a master which hands over. */
const sentinelCommands: readonly Command[] = [
  ['MULTI'],
  ['CLIENT', 'PAUSE', '1', 'WRITE'],
  ['FAILOVER', 'TO', '127.0.0.1', '6379', 'TIMEOUT', '1'],
  ['EXEC'],
  ['CLIENT', 'UNPAUSE'],
];

/**
 * The rights that our user and the sentinels' user lack, by `ACL DRYRUN`. Empty if that command is refused or unknown
 * (before Redis 7.0): a refused action is then undone.
 */
export async function findMissingPermissions(
  servers: Servers,
  { master, preferences, coordinated }: Plan,
): Promise<string[]> {
  const needs = [
    {
      address: master,
      commands: [...masterCommands, ...(coordinated ? coordinationCommands : [])],
      coordinated,
    },
    ...preferences.map(({ address }) => ({ address, commands: replicaCommands, coordinated: false })),
  ];
  const found = await Promise.all(
    needs.map(async ({ address, commands, coordinated: alsoSentinels }) => {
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
  const tryOut = async (user: string, whose: string, command: Command): Promise<void> => {
    const answer = await connection.request('ACL', 'DRYRUN', user, ...command);
    if (answer !== 'OK') forbidden.push(`${titleOf(command)} at ${connection.label} to ${whose} ${user}`);
  };
  try {
    const [own = 'default'] = toStrings([await connection.request('ACL', 'WHOAMI')]);
    for (const command of commands) await tryOut(own, 'the user', command);
    const others = alsoSentinels ? sentinelUsers(await connection.request('CLIENT', 'LIST')) : [];
    for (const user of others.filter((one) => one !== own))
      for (const command of sentinelCommands) await tryOut(user, "the sentinels' user", command);
  } catch (error) {
    if (!(error instanceof ReplyError)) throw error;
  }
  return forbidden;
}

function titleOf([name, second]: Command): string {
  return name === 'CLIENT' || name === 'CONFIG' ? `${name} ${second}` : name;
}
