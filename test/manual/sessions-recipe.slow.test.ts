import type { Resolver } from '@switchmaster/core';
import { clientsForLevel } from '@switchmaster/test-support/test-level';
import { eventually, until } from '@switchmaster/testing';
import type { Redis } from 'ioredis';
import { expect, test, vi } from 'vitest';
import { type Server, startDocumentedServers, untilReplicated } from './documented-servers.ts';
import { libraries, type Library, loadRecipe } from './recipes.ts';

const wait = { timeoutMs: 60_000, intervalMs: 20 };

interface Recipe {
  readonly logIn: (user: string) => Promise<string>;
  readonly userOf: (id: string) => Promise<string | null>;
  readonly logOut: (id: string) => Promise<unknown>;
  readonly saveCode: (user: string, code: string) => Promise<void>;
  readonly useCode: (user: string, code: string) => Promise<boolean>;
  readonly redis: Pick<Redis, 'get' | 'ttl'>;
  readonly resolver: Resolver;
}

/** Runs the page's sessions on the page's servers. */
async function startRecipe(
  library: Library,
): Promise<Recipe & { nodes: readonly Server[]; sentinel: Server }> {
  const servers = await startDocumentedServers();
  const { nodes, sentinels } = servers;
  await eventually(() => nodes[0]?.command('SET', 'accepts-writes', 1), wait);
  const recipe = (await loadRecipe(servers, library, 'sessions')) as Recipe;
  return { ...recipe, nodes, sentinel: sentinels[0] as Server };
}

/** Lets two requests compete for a code. Returns a session that stays, and one that has ended. */
async function visit({ saveCode, useCode, logIn, logOut }: Recipe, user: string): Promise<[string, string]> {
  await saveCode(user, '123456');
  const claims = await Promise.all([useCode(user, '123456'), useCode(user, '123456')]);
  expect(claims.filter(Boolean)).toHaveLength(1);
  const [kept, ended] = await Promise.all([logIn(user), logIn(user)]);
  await logOut(ended);
  return [kept, ended];
}

test.each(clientsForLevel(libraries))(
  '%s: logins, logouts and used codes survive a planned failover and a crash',
  async (library) => {
    const recipe = await startRecipe(library);
    const { nodes, sentinel, resolver, userOf, useCode } = recipe;
    const master = (): Server => nodes.find(({ port }) => port === resolver.topology.master?.port) as Server;
    const visits = new Map<string, [string, string]>();
    const stop = new AbortController();
    let users = 0;
    const visitors = Array.from({ length: 5 }, async () => {
      while (!stop.signal.aborted) {
        const user = `user-${users++}`;
        visits.set(user, await visit(recipe, user));
      }
    });
    const visitOn = async (isNext: (node: Server) => boolean): Promise<void> => {
      await until(() => isNext(master()), wait);
      const target = visits.size + 20;
      await Promise.race([until(() => visits.size >= target, wait), ...visitors]);
    };

    try {
      await visitOn((node) => node === nodes[0]);
      await eventually(() => sentinel.command('SENTINEL', 'FAILOVER', 'mymaster'), {
        ...wait,
        intervalMs: 200,
      });
      await visitOn((node) => node !== nodes[0]);
      const second = master();
      await eventually(
        async () =>
          expect(
            ((await second.command('INFO', 'replication')) as string).match(/state=online/g),
          ).toHaveLength(2),
        wait,
      );
      await visitOn((node) => node === second);
      second.process.kill('SIGKILL');
      await visitOn((node) => node !== second);
    } finally {
      stop.abort();
    }
    await Promise.all(visitors);

    const results = await Promise.all(
      [...visits].map(([user, [kept, ended]]) =>
        Promise.all([userOf(kept), userOf(ended), useCode(user, '123456')]),
      ),
    );
    expect(results).toEqual([...visits.keys()].map((user) => [user, null, false]));
  },
  240_000,
);

test.each(clientsForLevel(libraries))(
  '%s: a logout and a claim that only the master has are not confirmed, and take effect after its crash',
  async (library) => {
    const { nodes, logIn, logOut, userOf, saveCode, useCode, redis } = await startRecipe(library);
    const [master, ...replicas] = nodes as [Server, ...Server[]];
    const id = await logIn('ada');
    await saveCode('ada', '123456');
    await untilReplicated(master, 2);
    for (const replica of replicas) replica.process.kill('SIGSTOP');
    // This fills the sockets' buffers, so that later writes stay on the master.
    await master.command('SET', 'filler', 'x'.repeat(32 * 2 ** 20));

    const confirmed = vi.fn<(result: unknown) => unknown>((result) => result);
    const results = Promise.all([logOut(id).then(confirmed), useCode('ada', '123456').then(confirmed)]);
    await eventually(async () => expect(await master.command('GET', 'code:ada:123456')).not.toBe('unused'));
    expect(confirmed).not.toHaveBeenCalled();
    master.process.kill('SIGKILL');
    for (const replica of replicas) replica.process.kill('SIGCONT');

    expect(await results).toEqual([1, true]);
    expect([await userOf(id), await useCode('ada', '123456')]).toEqual([null, false]);
    expect(await redis.ttl('code:ada:123456')).toBeGreaterThan(0);
  },
  120_000,
);

test.each(clientsForLevel(libraries))(
  '%s: the retry of a claim that has run succeeds, and no other claim does',
  async (library) => {
    const { nodes, saveCode, useCode } = await startRecipe(library);
    const [master, ...replicas] = nodes as [Server, ...Server[]];
    await saveCode('ada', '123456');
    await master.command('CONFIG', 'RESETSTAT');
    for (const replica of replicas) replica.process.kill('SIGSTOP');
    const claim = useCode('ada', '123456');
    await eventually(async () => expect(await master.command('GET', 'code:ada:123456')).not.toBe('unused'));
    await master.command('CLIENT', 'KILL', 'USER', 'app');
    for (const replica of replicas) replica.process.kill('SIGCONT');

    expect(await claim).toBe(true);
    expect(await master.command('INFO', 'commandstats')).toContain('cmdstat_eval:calls=2,');
    expect([await useCode('ada', '123456'), await useCode('ada', 'wrong')]).toEqual([false, false]);
  },
  120_000,
);
