import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { startProxy, whileAwake, Writer } from '../index.ts';
import { adapterLikeness, type LikenessClient } from './likeness.ts';
import { adapterTwins, ofAddress, playTwins, reportOf, type TwinHarness } from './twins.ts';

const { exports } = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8')) as {
  exports: Record<string, { '@switchmaster/source'?: string }>;
};

test('the entry points export these values', async () => {
  const lists: Record<string, string> = {};
  for (const [subpath, { '@switchmaster/source': source }] of Object.entries(exports)) {
    if (!source) continue;
    const entry = (await import(new URL(`../../${source}`, import.meta.url).href)) as object;
    lists[subpath] = Object.keys(entry).toSorted().join(' ');
  }
  expect(lists).toMatchInlineSnapshot(`
    {
      ".": "Cluster FakeNode FakeSentinel FakeServer Observer RedisClient ReplyError TcpProxy Writer blockEventLoop connectRedis eventually expectNoLeaks issueCertificate randomStall retryOnStall selfSignedCertificate serverBinary snapshotHandles startCluster startFakeNode startFakeSentinel startProxy until whileAwake",
      "./conformance": "adapterConformance",
      "./differential": "differentialSuite formatReport ofAddress ofGlide ofIoredis ofNodeRedis runDifferential",
      "./kubernetes": "Pod PodNetwork RedisStatefulSet enterSandbox",
      "./likeness": "adapterLikeness compareOptions",
      "./parity": "compareOptions optionParitySuite",
      "./twins": "adapterTwins ofAddress ofGlide ofIoredis ofNodeRedis playTwins reportOf",
    }
  `);
});

test('whileAwake() accepts its old options', async ({ task }) => {
  const retried: unknown[] = [];
  const failure = new Error('always');
  const options = { stillMs: 0, tries: 2, onRepeat: (error: unknown) => void retried.push(error) };
  await expect(whileAwake(() => Promise.reject(failure), options)).rejects.toBe(failure);
  await expect(whileAwake(() => Promise.reject(failure), { ...options, excuses: () => false })).rejects.toBe(
    failure,
  );
  expect(retried).toEqual([failure]);
  Reflect.deleteProperty(task.meta, 'retryReasons');
});

test('Writer.stop() accepts patienceMs, and TcpProxy has strand()', async () => {
  const writer = new Writer({ set: () => new Promise(() => {}) });
  writer.start();
  await expect.poll(() => writer.pending).toBeGreaterThan(0);
  const stopped = writer.stop({ patienceMs: 0 }).then(() => 'stopped');
  expect(await Promise.race([stopped, new Promise(setImmediate)])).toBe('stopped');
  await using proxy = await startProxy({ to: { host: '127.0.0.1', port: 1 } });
  expect(() => proxy.strand()).not.toThrow();
});

/** Its client stays on the old master, and returns a wrong reply to every single command. */
const broken: TwinHarness = {
  name: 'broken',
  plain: ({ master }) => ({ connect: () => ofAddress(master) }),
  tried: ({ master }) => ({
    connect: async () => ({ ...(await ofAddress(master)), command: async () => 'wrong' }),
  }),
};

test('playTwins() accepts a harness with `tried`, and returns findings with their old fields', async () => {
  const without = ['together', 'watch', 'multi', 'inline', 'scan', 'workers', 'crowd', 'leave'] as const;
  const verdict = await playTwins({ client: broken, programs: 1, atOnce: 5, shrink: 0, without });
  const [finding] = verdict.findings;
  expect(finding).toMatchObject({
    name: 'seed 1',
    repeats: undefined,
    complaint: { got: [{ reply: 'wrong' }] },
  });
  expect(finding?.stoodStillMs).toBeTypeOf('number');
  expect(
    finding?.program.steps.filter((step) => step.kind === 'command' && step.words !== step.args),
  ).toEqual([]);
  expect(reportOf(verdict)).toContain('wrong"');
});

test('the old suites register their tests', () => {
  const titles: string[] = [];
  const runner = {
    describe: (_: string, body: () => void) => body(),
    it: (title: string) => void titles.push(title),
  };
  const client = (): LikenessClient => expect.unreachable();
  adapterTwins(runner, broken, { faults: ['planned', 'hang'] });
  adapterLikeness(runner, { name: 'any', plain: client, tried: client }, [], ['crash']);
  expect(titles).toEqual([expect.stringContaining('planned'), expect.stringContaining('hangs'), 'crash']);
});
