import { isDeepStrictEqual } from 'node:util';
import type { RedisClient } from '../wire/redis-client.ts';
import { withKeys } from './keys.ts';
import type { Unit } from './steps/step.ts';
import { sharedKeys } from './steps/random-command.ts';

/** A unit (a single command or a transaction) that was executed, and the database in which it ran. */
export interface Execution {
  readonly db: number;
  readonly unit: Unit;
}

/** A unit of the step that got an error. */
export interface LatestExecution extends Execution {
  readonly isUnknown: boolean;
  /**
   * Set if the reply depends on a command with an unknown outcome. Runs the unit on the reference server and compares
   * the reply.
   */
  readonly repliesMatch?: (() => Promise<boolean>) | undefined;
}

const databases = [0, 1];

/** Reads all shared keys in a deterministic order, without stream IDs. */
const readAll = `
local all = {}
for i, key in ipairs(KEYS) do
  local kind, value = redis.call('TYPE', key).ok, {}
  if kind == 'string' then value = { redis.call('GET', key) }
  elseif kind == 'list' then value = redis.call('LRANGE', key, 0, -1)
  elseif kind == 'set' then value = redis.call('SMEMBERS', key); table.sort(value)
  elseif kind == 'zset' then value = redis.call('ZRANGE', key, 0, -1, 'WITHSCORES')
  elseif kind == 'hash' then
    local fields = redis.call('HKEYS', key); table.sort(fields)
    for _, field in ipairs(fields) do table.insert(value, field .. '=' .. redis.call('HGET', key, field)) end
  elseif kind == 'stream' then
    for _, entry in ipairs(redis.call('XRANGE', key, '-', '+')) do table.insert(value, entry[2][2]) end
  end
  all[i] = value
end
return all`;

/** Reads a program's shared keys in every database. */
export async function readState(server: RedisClient, prefix: string): Promise<unknown> {
  const keys = sharedKeys.map((name) => prefix + name);
  return await Promise.all(
    databases.map(async (db) => {
      const [, state] = await Promise.all([
        server.command('SELECT', db),
        server.command('EVAL', readAll, keys.length, ...keys),
      ]);
      return state;
    }),
  );
}

/** The last writes before a crash may have reached no replica. */
const maxLost = 3;

/**
 * After an error, each failed unit ran either once or not at all. Searches for the combination that explains `state`
 * and the later replies, and leaves the reference server in that state.
 *
 * @param mayLose Whether the master crashed.
 * @returns the units that ran, or `undefined` if no combination explains the state
 */
export async function findExplanation(
  server: RedisClient,
  prefix: string,
  history: readonly Execution[],
  latest: readonly LatestExecution[],
  state: unknown,
  mayLose: boolean,
): Promise<readonly Execution[] | undefined> {
  for (let lost = 0; lost <= (mayLose ? maxLost : 0); lost++) {
    const kept = history.slice(0, Math.max(0, history.length - lost));
    const isUncertain = (run: LatestExecution): boolean => run.isUnknown || (lost > 0 && !run.repliesMatch);
    for (let choice = 0; choice < 2 ** latest.filter(isUncertain).length; choice++) {
      let bit = 0;
      const chosen = latest.filter((run) => !isUncertain(run) || (choice & (1 << bit++)) !== 0);
      if (!(await explainsReplies(server, prefix, kept, chosen))) continue;
      const executions = [...kept, ...chosen];
      await replay(server, prefix, executions);
      if (isDeepStrictEqual(await readState(server, prefix), state)) return executions;
    }
  }
  return undefined;
}

async function explainsReplies(
  server: RedisClient,
  prefix: string,
  history: readonly Execution[],
  chosen: readonly LatestExecution[],
): Promise<boolean> {
  for (const [i, { repliesMatch }] of chosen.entries()) {
    if (!repliesMatch) continue;
    await replay(server, prefix, [...history, ...chosen.slice(0, i)]);
    if (!(await repliesMatch())) return false;
  }
  return true;
}

async function replay(server: RedisClient, prefix: string, executions: readonly Execution[]): Promise<void> {
  const keys = sharedKeys.map((name) => prefix + name);
  const replies = databases.flatMap((db) => [server.command('SELECT', db), server.command('DEL', ...keys)]);
  for (const { db, unit } of executions) {
    replies.push(
      server.command('SELECT', db),
      ...unit.map((args) => server.command(...withKeys(args, prefix))),
    );
  }
  await Promise.allSettled(replies);
}
