import { setTimeout as sleep } from 'node:timers/promises';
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

function play(
  file: string,
  flags: readonly string[],
  env: NodeJS.ProcessEnv = {},
  own: object = {},
): ChildApp {
  const options = { name: cluster.name, sentinels: sentinels(), ...own };
  const program = new URL(`programs/${file}`, import.meta.url);
  return new ChildApp(program, options, flags, { LIBRARY: 'ioredis', ...env });
}

describe('a program that is not changed follows with one flag', () => {
  const ways = [
    ['writer-once.mjs', 'ioredis', ['--import', register]],
    ['writer.cjs', 'ioredis', ['--import', register]],
    ['writer.cjs', 'ioredis5', ['--require', register]],
    ['writer-once.mjs', 'ioredis5', ['--import', 'ioredis5', '--import', register]],
    ['writer-once.mjs', 'iovalkey', ['--import', register, '--import', register]],
  ] as const;
  test.each(ways.filter(([, library]) => isFullRun || library === 'ioredis'))(
    '%s with %s, way %#',
    async (file, LIBRARY, flags) => {
      const program = play(file, flags, { LIBRARY });
      expect(await program.nextMessage()).toBe('OK');
      const lines = (await program.end()).trim().split('\n');
      expect(lines).toEqual([
        expect.stringMatching(/^switchmaster: io\w+ \d+\.\d+\.\d+ follows the master 'mymaster'/),
      ]);
    },
  );

  test('and keeps its own support where an option cannot be translated, or it is told to', async () => {
    const flags = ['--import', register];
    const other = play('writer.cjs', flags, {}, { sentinels: [...sentinels(), { host: 'no host' }] });
    expect(await other.nextMessage()).toBe('OK');
    expect(await other.end()).toMatch(
      /^switchmaster: ioredis \S+ keeps its own Sentinel support .* `sentinels\[3\].host`.*\n$/,
    );
    const off = play('writer.cjs', flags, { SWITCHMASTER_REGISTER: 'off' });
    expect(await off.nextMessage()).toBe('OK');
    expect(await off.end()).toBe('');
  });
});

/** With `SWITCHMASTER_TESTS=outages`, all servers are gone for longer than most clients try. */
const outageMs = runsAllOutages ? 12_000 : 0;

/** `SWITCHMASTER_REGISTER=off` plays the same without us, and `SWITCHMASTER_FIGURES=1` prints what it cost. */
test('programs for ioredis, node-redis and BullMQ go on after a planned failover, a crash and an outage', async () => {
  await (await cluster.master()).command('FLUSHALL');
  const flags = ['--import', register];
  const byNodeRedis = new ChildApp(
    new URL('../../node-redis/test/programs/writer.mjs', import.meta.url),
    { name: cluster.name, sentinelRootNodes: sentinels() },
    ['--import', registerNodeRedis],
  );
  const writers = { ioredis: play('writer.mjs', flags), 'node-redis': byNodeRedis };
  const worker = play('worker.cjs', flags, {}, { db: 1 });
  expect(await worker.nextMessage()).toBe('ready');

  /** Each has to get an answer from the master. */
  const work = async (when: string): Promise<Record<string, unknown>> => {
    const begin = performance.now();
    const answers: Record<string, unknown> = {};
    const ask = async (name: string, program: ChildApp, question: string): Promise<void> => {
      answers[name] = await program.request(question);
      report({ when, name, answer: answers[name], ms: Math.round(performance.now() - begin) });
    };
    await Promise.all([
      ask('bullmq', worker, when),
      ...Object.entries(writers).map(([name, writer]) => ask(name, writer, 'count')),
    ]);
    return answers;
  };
  const goOn = (): void => Object.values(writers).forEach((writer) => writer.send('go on'));

  await work('before');
  goOn();
  const first = await cluster.master();
  await cluster.failover();
  const second = await cluster.masterAfter(first);
  await cluster.settled();
  const acknowledged = await work('after a planned failover');
  for (const name of Object.keys(writers)) {
    const kept = ((await second.command('KEYS', `${name}:*`)) as unknown[]).length;
    report({ name, lost: Number(acknowledged[name]) - kept });
    expect.soft(kept).toBe(acknowledged[name]);
  }

  goOn();
  await cluster.kill(second);
  await work('after a crash');

  goOn();
  const servers = [...cluster.nodes, ...cluster.sentinels];
  await Promise.all(servers.map((server) => cluster.kill(server)));
  await sleep(outageMs);
  await Promise.all(servers.map((server) => cluster.restart(server)));
  await work('after an outage');

  const programs = [worker, ...Object.values(writers)];
  for (const program of programs) program.send('stop');
  await Promise.all(programs.map((program) => program.end()));
}, 120_000);

function report(figures: object): void {
  if (process.env['SWITCHMASTER_FIGURES']) process.stdout.write(`${JSON.stringify(figures)}\n`);
}
