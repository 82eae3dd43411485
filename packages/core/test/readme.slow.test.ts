import { readFile } from 'node:fs/promises';
import { closedAddress } from '@switchmaster/test-support/closed-port';
import { parseExamples, runExample, typeErrors, type Example } from '@switchmaster/test-support/readme';
import { expectLossless, retryIfRejected } from '@switchmaster/test-support/rejected-writes';
import { eventually, startCluster, Writer, type Cluster } from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  createResolver,
  isSwitchmasterError,
  type FailoverStream,
  type Resolver,
  type ResolverOptions,
} from '../src/index.ts';
import { parseResolverOptions } from '../src/options/deployment.ts';
import { assertNoLeaks, Recorder } from './support.ts';

assertNoLeaks();

/** The README, and the docs pages whose examples use only core. */
const pages = await Promise.all(
  [
    '../README.md',
    ...['options', 'guard', 'events', 'troubleshooting'].map((page) => `../../../docs/${page}.md`),
  ].map((path) => readFile(new URL(path, import.meta.url), 'utf8')),
);
const readme = pages.join('\n');
const examples = parseExamples(readme);
const from = import.meta.url;

/** Parses a Markdown table into a map from the first column to the other columns. */
function table(marker: string): Map<string, string[]> {
  const rows = readme.split(`<!-- ${marker} -->\n\n`)[1]?.split('\n\n')[0]?.split('\n') ?? [];
  return new Map(
    rows.slice(2).map((row) => {
      const [first = '', ...others] = row
        .split('|')
        .slice(1, -1)
        .map((cell) => cell.trim().replaceAll('`', ''));
      return [first, others];
    }),
  );
}

describe('the examples', () => {
  let cluster: Cluster;
  beforeAll(async () => {
    cluster = await startCluster({ replicas: 1 });
  });
  afterAll(() => cluster.stop());

  it('exist', () => expect(examples.length).toBeGreaterThan(4));

  it('compile', async () => expect(await typeErrors(examples, { from })).toBe(''));

  it('fail to compile if they use an unknown option', async () => {
    const code =
      "import { createResolver } from '@switchmaster/core';\ncreateResolver({ nam: 'mymaster' });\n";
    expect(await typeErrors([{ heading: '', code, expectedOutput: [] }], { from })).toContain(
      "'nam' does not exist",
    );
  });

  it.each(examples)('run: $heading', async (example) => {
    const { output } = await runExample(example, { from, sentinels: cluster.sentinels });
    expect(output.filter((line) => example.expectedOutput.includes(line))).toEqual(example.expectedOutput);
  });

  it('include a custom client that loses and fails no write in a planned failover', () =>
    retryIfRejected(async () => {
      const example = examples.find(({ code }) => code.includes('function send(')) as Example;
      const { exports } = await runExample(example, {
        ...{ from, sentinels: cluster.sentinels },
        without: 'stream.destroy();\nawait resolver.close();\n',
        append: 'export { send, stream, resolver };',
      });
      const { send, stream, resolver } = exports as {
        send: (...args: string[]) => Promise<unknown>;
        stream: FailoverStream;
        resolver: Resolver;
      };
      try {
        const { calls, events } = new Recorder(resolver);
        const old = await cluster.settled();
        const writer = new Writer({
          set: async (key, value) => expect(await send('SET', key, value)).toBe('OK'),
        });
        writer.start();
        await writer.more(100);
        await cluster.failover();
        const master = await cluster.masterAfter(old);
        await eventually(() => calls.some((call) => call.startsWith('move')));
        // After slow round trips, the resolver holds before a candidate is selected. It ends that hold if the
        // selection takes more than a second.
        const endedEarlyHold = events.release.length > 0 && events.hold[0]?.candidate === undefined;
        expect(calls).toEqual([
          ...(endedEarlyHold ? ['hold failover', 'release confirmed'] : []),
          'hold failover',
          `move ${master.address} promotion`,
        ]);
        await writer.more(500);
        await writer.stop();
        const read = async (keys: readonly string[]): Promise<(string | null)[]> =>
          (await master.command('MGET', ...keys)) as (string | null)[];
        expectLossless(await writer.check(read));
      } finally {
        stream.destroy();
        await resolver.close();
      }
    }));
});

describe('the options table', () => {
  const rows = table('options');
  const names = [...rows.keys()].map((name) => name.replace(' ◦', ''));

  it('lists every option', () => {
    const [resolverOptions, setOptions] = ['createResolver', 'createSentinelSet'].map((name) => known(name));
    expect(names.filter((name) => !name.includes('.')).sort()).toEqual(resolverOptions);
    const marked = [...rows.keys()]
      .filter((name) => name.endsWith(' ◦'))
      .map((name) => name.replace(' ◦', ''));
    expect(marked.filter((name) => !name.includes('.')).sort()).toEqual(setOptions);
  });

  it('has the right defaults', () => {
    const {
      source: topologySource,
      settings,
      ...rest
    } = parseResolverOptions({ name: 'm', sentinels: ['s1'] });
    const { backoff, ...set } = topologySource as Extract<typeof topologySource, { backoff: unknown }>;
    const defaults: Record<string, unknown> = {
      ...{ ...rest, ...set, ...settings },
      ...{
        'hold.leadMs': settings.holdLeadMs,
        'backoff.initialMs': backoff.initialMs,
        'backoff.maxMs': backoff.maxMs,
      },
    };
    for (const [index, name] of names.entries()) {
      const [output = ''] = [...rows.values()][index] ?? [];
      const input = /^('.*'|\d+)$/.test(output)
        ? JSON.stringify(defaults[name])?.replaceAll('"', "'")
        : output;
      expect(`${name}: ${output}`).toBe(`${name}: ${input}`);
    }
  });

  it('has the right guard defaults in docs/guard.md', () => {
    const { guard } = parseResolverOptions({ name: 'm', sentinels: ['s1'], guard: true });
    const output = [...table('guard')].map(([name, [, value]]) => [name.replace('guard.', ''), value]);
    expect(Object.fromEntries(output)).toEqual(
      Object.fromEntries(Object.entries(guard ?? {}).map(([name, value]) => [name, String(value)])),
    );
  });

  /** The valid options, according to the error message for an unknown one. */
  function known(where: string): string[] {
    const message = messageOf(() => createResolver({ wrong: 1 } as unknown as ResolverOptions));
    const all = /valid options: (.*)$/.exec(message)?.[1]?.split(', ') ?? [];
    const ofResolver =
      /^(name|nodes?|url|switchOn|hold|onMinority|roleIntervalMs|discoveryTimeoutMs|guard|prefer)$/;
    return all.filter((name) => where === 'createResolver' || !ofResolver.test(name)).sort();
  }
});

function messageOf(run: () => unknown): string {
  try {
    run();
  } catch (error) {
    if (isSwitchmasterError(error)) return error.message;
  }
  return '';
}

it('the errors table lists every code', async () => {
  const source = await readFile(new URL('../src/errors.ts', import.meta.url), 'utf8');
  const codes = [...source.matchAll(/^ {2}\| '(\w+)'/gm)].map(([, code = '']) => code);
  expect(new Set(table('errors').keys())).toEqual(new Set(codes));
});

it('the events table lists every event and its diagnostics channel', async () => {
  await using resolver = createResolver({ name: 'mymaster', sentinels: [closedAddress] });
  const { events } = new Recorder(resolver);
  expect([...table('events').keys()].sort()).toEqual(Object.keys(events).sort());
  const source = await readFile(new URL('../src/topology/reporting/events.ts', import.meta.url), 'utf8');
  const [, messages = ''] = /interface DiagnosticMessages {([^}]*)}/.exec(source) ?? [];
  const channels = [...messages.matchAll(/([\w-]+)'?: /g)].map(([, name]) => `switchmaster:${name}`);
  expect(new Set([...table('events').values()].flatMap(([channel]) => channel || []))).toEqual(
    new Set(channels),
  );
});

it('the JSDoc to which the guard page refers explains every reason', async () => {
  const source = await readFile(new URL('../src/topology/reporting/guard-event.ts', import.meta.url), 'utf8');
  const reasons = [...source.matchAll(/^ {2}\| '([\w-]+)'/gm)].map(([, reason = '']) => reason);
  expect(reasons).toContain('grace');
  expect(reasons.filter((reason) => !source.includes(`*/\n  | '${reason}'`))).toEqual([]);
});
