import { readFile } from 'node:fs/promises';
import { inspect } from 'node:util';
import { closedAddress } from '@switchmaster/test-support/closed-port';
import { parseExamples, runExample, typeErrors, type Example } from '@switchmaster/test-support/readme';
import { expectLossless, retryIfRejected } from '@switchmaster/test-support/rejected-writes';
import { eventually, startCluster, Writer, type Cluster } from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  createResolver,
  createSentinelSet,
  isSwitchmasterError,
  type FailoverStream,
  type Resolver,
} from '../../src/index.ts';
import { parseResolverOptions } from '../../src/options/deployment.ts';
import { assertNoLeaks, Recorder } from '../support/index.ts';

assertNoLeaks();

/** The README, and the docs pages whose examples use only core. */
const pages = await Promise.all(
  [
    '../../README.md',
    ...['options', 'guard', 'events', 'troubleshooting'].map(
      (page) => `../../../../docs/reference/${page}.md`,
    ),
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

  it('exist', () => expect(examples.length).toBeGreaterThan(0));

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
          `move ${master.address} announcement`,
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
    const [resolverOptions, setOptions] = [createResolver, createSentinelSet].map(known);
    expect(names.filter((name) => !name.includes('.')).sort()).toEqual(resolverOptions);
    const marked = [...rows.keys()]
      .filter((name) => name.endsWith(' ◦'))
      .map((name) => name.replace(' ◦', ''));
    expect(marked.filter((name) => !name.includes('.')).sort()).toEqual(setOptions);
  });

  /** The cells of the defaults that are not values. Every other cell must be a literal. */
  const described = new Map([
    ...['name', 'sentinels', 'nodes', 'url'].map((name) => [name, ''] as const),
    ['mapAddress', 'no mapping'],
    ['hold.timeoutMs', 'unset'],
    ['prefer', 'random'],
  ]);
  const defaults = new Map([...rows].map(([name, [cell = '']]) => [name.replace(' ◦', ''), cell]));

  it('describes the defaults that are not values', () => {
    expect(new Map([...defaults].filter(([name]) => described.has(name)))).toEqual(described);
  });

  it.each([...defaults].filter(([name]) => !described.has(name)))(
    'has the right default of %s: %s',
    (name, cell) => {
      const value: unknown = JSON.parse(cell.replaceAll("'", '"'));
      const [option = '', field] = name.split('.');
      expect(parsed({ [option]: field ? { [field]: value } : value })).toBe(parsed({}));
    },
  );

  it('has the right guard defaults in docs/reference/guard.md', () => {
    const { guard } = parseResolverOptions({ name: 'm', sentinels: ['s1'], guard: true });
    const output = [...table('guard')].map(([name, [, value]]) => [name.replace('guard.', ''), value]);
    expect(Object.fromEntries(output)).toEqual(
      Object.fromEntries(Object.entries(guard ?? {}).map(([name, value]) => [name, String(value)])),
    );
  });

  /** The parsed options as a string, because each result has its own functions. */
  function parsed(options: object): string {
    return inspect(parseResolverOptions({ name: 'm', sentinels: ['s1'], ...options }), { depth: null });
  }

  /** The valid options, according to the error message for an unknown one. */
  function known(create: (options: never) => unknown): string[] {
    const message = messageOf(() => create({ wrong: 1 } as never));
    expect(message).toContain('valid options: ');
    return message
      .replace(/.*valid options: /, '')
      .split(', ')
      .sort();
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
  const source = await readFile(new URL('../../src/errors.ts', import.meta.url), 'utf8');
  const codes = [...source.matchAll(/^ {2}\| '(\w+)'/gm)].map(([, code = '']) => code);
  expect(new Set(table('errors').keys())).toEqual(new Set(codes));
});

it('the events table lists every event and its diagnostics channel', async () => {
  await using resolver = createResolver({ name: 'mymaster', sentinels: [closedAddress] });
  const { events } = new Recorder(resolver);
  expect([...table('events').keys()].sort()).toEqual(Object.keys(events).sort());
  const source = await readFile(new URL('../../src/topology/reporting/events.ts', import.meta.url), 'utf8');
  const [, messages = ''] = /interface DiagnosticMessages {([^}]*)}/.exec(source) ?? [];
  const channels = [...messages.matchAll(/([\w-]+)'?: /g)].map(([, name]) => `switchmaster:${name}`);
  expect(new Set([...table('events').values()].flatMap(([channel]) => channel || []))).toEqual(
    new Set(channels),
  );
});

it('the JSDoc to which the guard page refers explains every reason', async () => {
  const source = await readFile(
    new URL('../../src/topology/reporting/guard-event.ts', import.meta.url),
    'utf8',
  );
  const reasons = [...source.matchAll(/^ {2}\| '([\w-]+)'/gm)].map(([, reason = '']) => reason);
  expect(reasons).toContain('grace');
  expect(reasons.filter((reason) => !source.includes(`*/\n  | '${reason}'`))).toEqual([]);
});
