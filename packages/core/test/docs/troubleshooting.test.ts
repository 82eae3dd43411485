import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { loopback } from '@switchmaster/test-support/loopbacks';
import { allowWarning } from '@switchmaster/test-support/warnings';
import {
  eventually,
  startCluster,
  startFakeNode,
  startFakeSentinel,
  type Cluster,
} from '@switchmaster/testing';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import {
  createFailoverStream,
  createResolver,
  type FailoverStream,
  type FailoverStreamOptions,
  type ResolverOptions,
} from '../../src/index.ts';

const page = await readFile(
  new URL('../../../../docs/reference/troubleshooting.md', import.meta.url),
  'utf8',
);
const table = page.split('<!-- messages -->\n\n')[1]?.split('\n\n')[0] ?? '';
const quotes = [...table.matchAll(/^\| `([^`]+)`/gm)].map(([, quote = '']) => quote);

const name = 'mymaster';
let cluster: Cluster;
beforeAll(async () => {
  cluster = await startCluster({ replicas: 0, sentinels: 1 });
});
afterAll(() => cluster.stop());

type Causes = Readonly<Record<string, (pattern: RegExp) => Promise<void>>>;

/** Causes each error of the table, and checks its message. */
const causes: Causes = {
  'No sentinel replied for master': async (pattern) => {
    await using sentinel = await startFakeSentinel({ host: loopback });
    await sentinel.refuse();
    await expectDiagnosis({ name, sentinels: [{ host: sentinel.host, port: sentinel.port }] }, pattern);
  },
  'denied …: NOPERM': async (pattern) => {
    allowWarning(/denied SUBSCRIBE/);
    await cluster.sentinelHandles[0]?.command('ACL', 'SETUSER', 'limited', 'on', '>secret');
    const sentinel = { username: 'limited', password: 'secret' };
    await expectDiagnosis({ name, sentinels: cluster.sentinels, sentinel }, pattern);
  },
  'DNS lookup of … failed': (pattern) =>
    expectDiagnosis(
      {
        name,
        sentinels: ['sentinel.invalid'],
        sentinel: { lookup: (_host, _options, done) => done(new Error('ENOTFOUND'), []) },
      },
      pattern,
    ),
  'The sentinels report … but it is unavailable': async (pattern) => {
    await using node = await startFakeNode({ host: loopback, role: 'master' });
    await using sentinel = await startFakeSentinel({ master: node });
    await node.refuse();
    await expectDiagnosis({ name, sentinels: [{ host: sentinel.host, port: sentinel.port }] }, pattern);
  },
  'The sentinels report … but it is a replica': async (pattern) => {
    await using node = await startFakeNode({ role: 'replica' });
    await using sentinel = await startFakeSentinel({ master: node });
    await expectDiagnosis({ name, sentinels: [{ host: sentinel.host, port: sentinel.port }] }, pattern);
  },
  'ran on the master, but may be lost in a failover': async (pattern) => {
    await using own = await startCluster({ replicas: 1, sentinels: 1, downAfterMs: 60_000 });
    await using resolver = createResolver({ name, sentinels: own.sentinels });
    const stream = createFailoverStream(resolver, { durable: { timeoutMs: 100 } });
    onTestFinished(() => void stream.destroy());
    const write = async (): Promise<string> => {
      stream.write('SET key value\r\n');
      return String(await once(stream, 'data'));
    };
    await eventually(async () => expect(await write()).toBe('+OK\r\n'));
    for (const replica of await own.replicas()) await own.kill(replica);
    expect(await write()).toMatch(pattern);
  },
  'The command has not run, because … replicas confirm writes': (pattern) =>
    expectReply(
      { durable: { timeoutMs: 10 } },
      pattern,
      async (stream) => void stream.write('SET key value\r\n'),
    ),
  "The resolver for '…' is closed": async (pattern) => {
    const resolver = createResolver({ name, sentinels: cluster.sentinels });
    await resolver.close();
    await expect(resolver.master()).rejects.toThrow(pattern);
  },
};

/** The page omits these errors, because they contain their own advice. */
const withAdvice: Causes = {
  "No master named '…' is monitored by …. Check that `name` matches": (pattern) =>
    expectDiagnosis({ name: 'other', sentinels: cluster.sentinels }, pattern),
  'is a Redis node, not a sentinel. Use the Sentinel port': async (pattern) =>
    expectDiagnosis({ name, sentinels: [(await cluster.master()).address] }, pattern),
  'rejected the connection: WRONGPASS…Check …node.password': (pattern) =>
    expectDiagnosis(
      { name, sentinels: cluster.sentinels, node: { username: 'nobody', password: 'x' } },
      pattern,
    ),
  'took effect is unknown. Check before you retry it': (pattern) =>
    expectReply({ reconnect: true }, pattern, async (stream) => {
      const master = await cluster.master();
      stream.write('BLPOP list 0\r\n');
      const id = await eventually(async () => {
        const [, blocked] =
          /^id=(\d+) .*cmd=blpop/m.exec((await master.command('CLIENT', 'LIST')) as string) ?? [];
        expect(blocked).toBeDefined();
        return blocked ?? '';
      });
      await master.command('CLIENT', 'KILL', 'ID', id);
    }),
};

it('every message in the troubleshooting page has a test', () => expect(quotes).toEqual(Object.keys(causes)));

it('the troubleshooting page lists exactly the codes of the process warnings', async () => {
  const source = await readFile(new URL('../../src/process-warning.ts', import.meta.url), 'utf8');
  const codes = new Set(source.match(/(?<=')SWITCHMASTER_\w+/g));
  expect(codes).toContain('SWITCHMASTER_WAITING');
  expect(new Set(page.match(/(?<=^\| `)SWITCHMASTER_\w+/gm))).toEqual(codes);
});

it.each(Object.entries({ ...causes, ...withAdvice }))('a real error contains "%s"', async (quote, cause) => {
  expect.hasAssertions();
  await cause(new RegExp(quote.replaceAll('.', '\\.').replaceAll('…', '.+')));
});

async function expectDiagnosis(options: ResolverOptions, pattern: RegExp): Promise<void> {
  await using resolver = createResolver(options);
  await eventually(() => expect(resolver.diagnose()?.message).toMatch(pattern));
}

async function expectReply(
  options: FailoverStreamOptions,
  pattern: RegExp,
  act: (stream: FailoverStream) => Promise<void>,
): Promise<void> {
  await using resolver = createResolver({ name, sentinels: cluster.sentinels });
  const stream = createFailoverStream(resolver, options);
  try {
    const [reply] = await Promise.all([once(stream, 'data'), act(stream)]);
    expect(String(reply)).toMatch(pattern);
  } finally {
    stream.destroy();
  }
}
