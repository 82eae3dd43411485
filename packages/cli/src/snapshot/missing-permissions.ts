import { ReplyError, type Reply } from '@switchmaster/core/internal/cli';
import { type Row, toRow } from '../servers/replies.ts';
import type { QueryRunner } from './query-runner.ts';
import type { MissingPermission } from './snapshot.ts';

type Probe = readonly [name: string, ...rest: string[]];

const hello = '__sentinel__:hello';

/**
 * The commands that sentinels and replicas need:
 * https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/
 */
const probes: Readonly<Record<MissingPermission['purpose'], readonly Probe[]>> = {
  sentinels: [
    ['PING'],
    ['INFO'],
    ['MULTI'],
    ['EXEC'],
    ['SLAVEOF', 'NO', 'ONE'],
    ['CONFIG', 'REWRITE'],
    ['CLIENT', 'SETNAME', 'sentinel'],
    ['CLIENT', 'KILL', 'TYPE', 'normal'],
    ['SCRIPT', 'KILL'],
    ['SUBSCRIBE', hello],
    ['PUBLISH', hello, 'hello'],
  ],
  replication: [['PING'], ['REPLCONF', 'ACK', '0'], ['PSYNC', '?', '-1']],
  peers: [
    ['PING'],
    ['PUBLISH', hello, 'hello'],
    ['SENTINEL', 'IS-MASTER-DOWN-BY-ADDR', '127.0.0.1', '6379', '0', '*'],
  ],
};

/**
 * Checks the ACL users of sentinels and replicas with `ACL DRYRUN` (Redis 7.0). Any node may become the master, so
 * every node is checked for both.
 */
export async function missingPermissionsAtNode(
  queries: QueryRunner,
  sentinelUsers: readonly string[],
  config: Row,
): Promise<MissingPermission[]> {
  const replica = config.get('masteruser') || 'default';
  const found = [
    ...sentinelUsers.map((user) => probeUser(queries, user, 'sentinels')),
    probeUser(queries, replica, 'replication'),
  ];
  return (await Promise.all(found)).flat();
}

/** Checks the ACL users that other sentinels log in as. */
export async function missingPermissionsAtSentinel(
  queries: QueryRunner,
  sentinelUsers: readonly string[],
): Promise<MissingPermission[]> {
  const found = sentinelUsers.map((user) => probeUser(queries, user, 'peers'));
  return (await Promise.all(found)).flat();
}

async function probeUser(
  queries: QueryRunner,
  user: string,
  purpose: MissingPermission['purpose'],
): Promise<MissingPermission[]> {
  const [description = null, ...replies] = await queries.run([
    ['ACL', 'GETUSER', user],
    ...probes[purpose].map((command) => ['ACL', 'DRYRUN', user, ...command] as const),
  ]);
  const hasHelloChannel = allowsHelloChannel(description);
  return probes[purpose].flatMap((command, i) => {
    const reply = replies[i] ?? null;
    if (!isDenied(reply)) return [];
    const label = commandName(command);
    return [{ user, purpose, command: label, aclRules: aclRulesFor(command, label, reply, hasHelloChannel) }];
  });
}

/**
 * `ACL DRYRUN` replies with `OK`, with a string that says what is denied, or with an error if the user does not exist.
 */
function isDenied(reply: Reply): boolean {
  if (reply instanceof ReplyError) return isUnknownUser(reply);
  return typeof reply === 'string' && reply !== 'OK';
}

function isUnknownUser(reply: Reply): boolean {
  return reply instanceof ReplyError && /^ERR User .* not found/.test(reply.message);
}

/** `ACL SETUSER` fails if it adds a channel to a user who has `allchannels`. */
function aclRulesFor(command: Probe, label: string, reply: Reply, hasHelloChannel: boolean): string[] {
  if (isUnknownUser(reply)) return [];
  const isAboutChannel = typeof reply === 'string' && reply.includes(' channel');
  const rule = `+${label.replace(` ${hello}`, '').toLowerCase().replace(' ', '|')}`;
  return [
    ...(isAboutChannel ? [] : [rule]),
    ...(command.includes(hello) && !hasHelloChannel ? [`&${hello}`] : []),
  ];
}

function allowsHelloChannel(description: Reply): boolean {
  const channels = toRow(description).get('channels') ?? '';
  return channels.split(' ').some((one) => one === '&*' || one === '*' || one === `&${hello}`);
}

function commandName([name, second = '']: Probe): string {
  const hasSubcommand = second === hello || ['CONFIG', 'CLIENT', 'SCRIPT', 'SENTINEL'].includes(name);
  return hasSubcommand ? `${name} ${second}` : name;
}
