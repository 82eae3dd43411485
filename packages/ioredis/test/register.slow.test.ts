import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { bundleProgram } from '@switchmaster/test-support/bundle';
import { isFullRun, runsAllOutages } from '@switchmaster/test-support/test-level';
import { ChildApp } from '@switchmaster/test-support/child-app';
import { startCluster, type Cluster } from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';

const register = await bundleProgram('packages/ioredis/src/register/index.ts');
const registerNodeRedis = await bundleProgram('packages/node-redis/src/register/index.ts');

let cluster: Cluster;
beforeAll(async () => {
  cluster = await startCluster();
});
afterAll(() => cluster.stop());

const sentinels = (): object[] => cluster.sentinels.map(({ host, port }) => ({ host, port }));

function startProgram(
  file: string,
  flags: readonly string[],
  env: NodeJS.ProcessEnv = {},
  own: object = {},
): ChildApp {
  const options = { name: cluster.name, sentinels: sentinels(), ...own };
  const program = new URL(`programs/${file}`, import.meta.url);
  return new ChildApp(program, options, flags, { LIBRARY: 'ioredis', ...env });
}

describe('the preload hook', () => {
  const variants = [
    ['writer-once.mjs', 'ioredis', ['--import', register]],
    ['writer.cjs', 'ioredis', ['--import', register]],
    ['writer.cjs', 'ioredis5', ['--require', register]],
    ['writer-once.mjs', 'ioredis5', ['--import', 'ioredis5', '--import', register]],
    ['writer-once.mjs', 'iovalkey', ['--import', register, '--import', register]],
  ] as const;
  test.each(variants.filter(([, library]) => isFullRun || library === 'ioredis'))(
    'patches %s with %s (variant %#)',
    async (file, LIBRARY, flags) => {
      const program = startProgram(file, flags, { LIBRARY });
      expect(await program.nextMessage()).toBe('OK');
      const lines = (await program.end()).trim().split('\n');
      expect(lines).toEqual([
        expect.stringMatching(/^switchmaster: io\w+ \d+\.\d+\.\d+ follows the master 'mymaster'/),
      ]);
    },
  );

  test('leaves the built-in Sentinel support on if an option cannot be translated, or SWITCHMASTER_REGISTER is off', async () => {
    const flags = ['--import', register];
    const other = startProgram('writer.cjs', flags, {}, { sentinels: [...sentinels(), { host: 'no host' }] });
    expect(await other.nextMessage()).toBe('OK');
    expect(await other.end()).toMatch(
      /^switchmaster: ioredis \S+ keeps its own Sentinel support .* `sentinels\[3\].host`.*\n$/,
    );
    const off = startProgram('writer.cjs', flags, { SWITCHMASTER_REGISTER: 'off' });
    expect(await off.nextMessage()).toBe('OK');
    expect(await off.end()).toBe('');
  });
});

test('the hooks load no library, so that a tracer that starts later sees its files', async () => {
  const program = startProgram('loaded-libraries.cjs', ['--import', register, '--import', registerNodeRedis]);
  expect(await program.nextMessage()).toEqual([]);
  await program.end();
});

describe.each([
  ['ioredis', register, 'programs/writer-once.mjs'],
  ['redis', registerNodeRedis, '../../node-redis/test/programs/connect-once.mjs'],
])('%s under an ESM loader that supplies the source of CommonJS modules', (name, hook, path) => {
  const loader = ['--no-warnings', '--import', new URL('programs/source-loader.mjs', import.meta.url).href];
  const tracer = fileURLToPath(new URL('programs/tracer.cjs', import.meta.url));

  test.each([
    ['before the loader', ['--require', hook, ...loader]],
    ['after the loader', [...loader, '--import', hook]],
    ['before a tracer', ['--require', hook, '--require', tracer, ...loader]],
    ['after the library', [...loader, '--import', name, '--import', hook]],
  ])('follows the master if the hook is loaded %s', async (_, flags) => {
    const options = {
      name: cluster.name,
      [name === 'redis' ? 'sentinelRootNodes' : 'sentinels']: sentinels(),
    };
    const file = new URL(path, import.meta.url);
    const program = new ChildApp(file, options, flags, { LIBRARY: name });
    expect((await program.end()).trim().split('\n')).toEqual([expect.stringContaining('follows the master')]);
  });
});

/** With `SWITCHMASTER_TESTS=outages`, the outage lasts longer than most clients retry. */
const outageMs = runsAllOutages ? 12_000 : 0;

/** `SWITCHMASTER_REGISTER=off` runs the same test with plain clients, and `SWITCHMASTER_FIGURES=1` prints the timings. */
test('programs for ioredis, node-redis and BullMQ keep working after a planned failover, a crash and an outage', async () => {
  await (await cluster.master()).command('FLUSHALL');
  const flags = ['--import', register];
  const byNodeRedis = new ChildApp(
    new URL('../../node-redis/test/programs/writer.mjs', import.meta.url),
    { name: cluster.name, sentinelRootNodes: sentinels() },
    ['--import', registerNodeRedis],
  );
  const writers = { ioredis: startProgram('writer.mjs', flags), 'node-redis': byNodeRedis };
  const worker = startProgram('worker.cjs', flags, {}, { db: 1 });
  expect(await worker.nextMessage()).toBe('ready');

  /** Waits until every program has had a reply from the master. */
  const expectProgress = async (when: string): Promise<Record<string, unknown>> => {
    const start = performance.now();
    const replies: Record<string, unknown> = {};
    const request = async (name: string, program: ChildApp, message: string): Promise<void> => {
      replies[name] = await program.request(message);
      report({ when, name, reply: replies[name], ms: Math.round(performance.now() - start) });
    };
    await Promise.all([
      request('bullmq', worker, when),
      ...Object.entries(writers).map(([name, writer]) => request(name, writer, 'count')),
    ]);
    return replies;
  };
  const resumeWriters = (): void => Object.values(writers).forEach((writer) => writer.send('continue'));

  await expectProgress('before');
  resumeWriters();
  const first = await cluster.master();
  await cluster.failover();
  const second = await cluster.masterAfter(first);
  await cluster.settled();
  const acknowledged = await expectProgress('after a planned failover');
  for (const name of Object.keys(writers)) {
    const kept = ((await second.command('KEYS', `${name}:*`)) as unknown[]).length;
    report({ name, lost: Number(acknowledged[name]) - kept });
    expect.soft(kept).toBe(acknowledged[name]);
  }

  resumeWriters();
  await cluster.kill(second);
  await expectProgress('after a crash');

  resumeWriters();
  const servers = [...cluster.nodes, ...cluster.sentinels];
  await Promise.all(servers.map((server) => cluster.kill(server)));
  await sleep(outageMs);
  await Promise.all(servers.map((server) => cluster.restart(server)));
  await expectProgress('after an outage');

  const programs = [worker, ...Object.values(writers)];
  for (const program of programs) program.send('stop');
  await Promise.all(programs.map((program) => program.end()));
}, 120_000);

function report(results: object): void {
  if (process.env['SWITCHMASTER_FIGURES']) process.stdout.write(`${JSON.stringify(results)}\n`);
}
