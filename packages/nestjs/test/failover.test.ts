import {
  eventually,
  expectNoLeaks,
  snapshotHandles,
  startCluster,
  retryOnStall,
  type Cluster,
} from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { getRedisToken, SwitchmasterModule } from '../src/index.ts';
import { start } from './applications.ts';
import { libraries, pool, type Library } from './libraries.ts';

const before = snapshotHandles();
/** Every test except the last restores the deployment. */
let cluster: Cluster;
beforeAll(async () => {
  cluster = await startCluster();
});
afterAll(async () => {
  await cluster.stop();
  await expectNoLeaks(before);
});

/** Increments a key until it is stopped, and counts the results. */
class Writer {
  acknowledged = 0;
  failed = 0;
  readonly #pending = new Set<Promise<void>>();
  readonly #timer: NodeJS.Timeout;

  constructor(library: Library, client: object) {
    this.#timer = setInterval(() => {
      const write = library.increment(client, library.name).then(
        () => void (this.acknowledged += 1),
        () => void (this.failed += 1),
      );
      this.#pending.add(write);
      void write.finally(() => this.#pending.delete(write));
    }, 4);
  }

  async stop(): Promise<void> {
    clearInterval(this.#timer);
    await Promise.all(this.#pending);
  }
}

class LostWritesError extends Error {}

interface Started {
  readonly library: Library;
  readonly client: object;
  readonly lines: readonly string[];
}

/** Runs `body` with one application per library, on an empty database. */
async function withApplications(body: (applications: readonly Started[]) => Promise<void>): Promise<void> {
  const master = await cluster.settled();
  await master.command('FLUSHALL');
  const { name, sentinels } = cluster;
  const applications = await Promise.all(
    [...libraries, pool].map(async (library) => {
      const root = SwitchmasterModule.forRoot({ name, sentinels, client: library.driver() });
      return { library, ...(await start([root])) };
    }),
  );
  try {
    await body(
      applications.map(({ app, ...rest }) => ({ ...rest, client: app.get<object>(getRedisToken()) })),
    );
  } finally {
    await Promise.all(applications.map((one) => one[Symbol.asyncDispose]()));
  }
}

describe('every client library', () => {
  test('loses no write and fails no command in a planned failover', () =>
    retryOnStall(
      () =>
        withApplications(async (applications) => {
          const writers = applications.map(({ library, client }) => new Writer(library, client));
          const moreWritten = async (): Promise<void> => {
            const seen = writers.map(({ acknowledged }) => acknowledged);
            await eventually(() => writers.every((one, i) => one.acknowledged > (seen[i] ?? 0) + 100));
          };
          const old = await cluster.master();
          await moreWritten();
          await cluster.failover();
          const master = await cluster.masterAfter(old);
          await moreWritten();
          await Promise.all(writers.map((writer) => writer.stop()));
          const results = [];
          for (const [i, { library }] of applications.entries()) {
            const { acknowledged = 0, failed } = writers[i] ?? {};
            const written = Number(await master.command('GET', library.name));
            if (written < acknowledged)
              throw new LostWritesError(`${library.name} lost ${acknowledged - written} writes`);
            results.push({ library: library.name, failed, unacknowledged: written - acknowledged });
          }
          expect(results).toEqual(results.map(({ library }) => ({ library, failed: 0, unacknowledged: 0 })));
          // Nest has one logger for all applications of a process.
          const lines = applications.flatMap((one) => one.lines);
          const held = lines.filter((line) =>
            /^warn mymaster: holding commands for .* because the sentinels are replacing it, or may be about to$/.test(
              line,
            ),
          );
          const moved = lines.filter((line) =>
            /^log mymaster: the master changed from .*: the sentinels announced a new master\. Commands were held for \d+ ms\.$/.test(
              line,
            ),
          );
          expect([held.length, moved.length]).toEqual([applications.length, applications.length]);
        }),
      // A stall may fail a command, but never lose a write.
      { shouldRetry: (error) => !(error instanceof LostWritesError) },
    ));

  test.each(['kill', 'freeze'] as const)('continues on the new master after a %s', async (fault) => {
    await withApplications(async (applications) => {
      for (const { library, client } of applications)
        expect(await library.increment(client, library.name)).toBe(1);
      const old = await cluster.master();
      await cluster[fault](old);
      const master = await cluster.masterAfter(old);
      for (const { library, client } of applications) {
        await eventually(() => library.increment(client, library.name));
        const counted = await library.count(client, library.name);
        expect(counted).toBe(Number(await master.command('GET', library.name)));
      }
      await cluster.restart(old);
    });
  });

  test('keeps working while all sentinels are down', async () => {
    await withApplications(async (applications) => {
      await Promise.all(cluster.sentinels.map((_, index) => cluster.stopSentinel(index)));
      for (const { library, client } of applications)
        expect(await library.increment(client, library.name)).toBe(1);
    });
  });
});
