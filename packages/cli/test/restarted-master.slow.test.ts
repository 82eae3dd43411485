import { isRedis7OrLater } from '@switchmaster/test-support/server-version';
import { type Cluster, type ClusterNode, eventually, startCluster } from '@switchmaster/testing';
import { expect, test } from 'vitest';
import { runPrintedCommands } from './advice/printed-commands.ts';
import { assertNoLeaks } from './doctor-support.ts';
import { cli, flagsOf } from './switchover-support.ts';

assertNoLeaks();

const all = 5000;
const saved = 1000;
const patiently = { timeoutMs: 40_000 };

/** In an old snapshot, only the values are outdated. A loading or `refusing` master has `min-replicas-to-write 1`. */
type Restart = 'empty' | 'old snapshot' | 'loading' | 'complete' | 'refusing';

interface Cell {
  readonly cluster: Cluster;
  readonly old: ClusterNode;
  readonly restart: Restart;
  /** The number of current keys that the cell must end with. */
  readonly keys: number;
}

const responses = {
  nothing: (cell) => fill(cell).then(() => crash(cell)),
  guard: (cell) => fill(cell).then(() => guard(cell)),
  'earlier guard': (cell) => guard(cell, () => fill(cell)),
  'paused guard': pausedGuard,
  repair,
  doctor: (cell) => doctor(cell, false),
  'doctor and supervisor': (cell) => doctor(cell, true),
} satisfies Record<string, (cell: Cell) => Promise<unknown>>;

/** The keys that survive. No response may keep fewer than `nothing`. */
const table: Record<Restart, Partial<Record<keyof typeof responses, number>>> = {
  empty: { nothing: 0, guard: all, repair: 0, doctor: all },
  'old snapshot': {
    nothing: saved,
    guard: all,
    repair: saved,
    doctor: all,
    'earlier guard': all,
    'doctor and supervisor': all,
  },
  loading: { nothing: saved, guard: all, repair: saved, doctor: all, 'doctor and supervisor': all },
  complete: { nothing: all, guard: all, repair: all, doctor: all, 'earlier guard': all },
  refusing: { guard: all, doctor: all, 'paused guard': saved },
};

const cells = Object.entries(table)
  .flatMap(([restart, row]) =>
    Object.entries(row).map(
      ([response, keys]) => [restart as Restart, response as keyof typeof row, keys] as const,
    ),
  )
  // Earlier versions do not report the position of a snapshot, and hardly reply while they load a small one.
  .filter(
    ([restart, response]) =>
      isRedis7OrLater ||
      restart === 'empty' ||
      !(['loading', 'refusing'].includes(restart) || response.includes('guard')),
  );

test.concurrent.each(cells)(
  'restart: %s, response: %s, keys: %i',
  { timeout: 120_000 },
  async (restart, response, keys) => {
    // The sentinels never fail over by themselves, and the replicas keep their data until the response is over.
    await using cluster = await startCluster({ downAfterMs: 90_000 });
    const old = await cluster.settled();
    await configure(old, {
      'repl-diskless-sync': 'yes',
      'repl-diskless-sync-delay': 600,
      rdbcompression: 'no',
    });
    const cell = { cluster, old, restart, keys };
    await responses[response](cell);
    expect(await survivingKeys(cell)).toBe(keys);
  },
);

async function configure(node: ClusterNode, settings: Record<string, string | number>): Promise<void> {
  for (const setting of Object.entries(settings)) await node.command('CONFIG', 'SET', ...setting);
  await node.command('CONFIG', 'REWRITE');
}

async function fill({ old, restart }: Cell): Promise<void> {
  using client = await old.client();
  const write = (keys: number, value: string): Promise<unknown> =>
    client.command('EVAL', `for i = 1, ${keys} do redis.call('SET', i, '${value}') end`, 0);
  if (restart === 'old snapshot' || restart === 'refusing') await write(all, 'old');
  // A loading server replies only between two blocks of its file.
  await write(saved, 'current'.padEnd(1100));
  if (restart !== 'empty') await client.command('SAVE');
  await write(all, 'current');
  expect(await client.command('WAIT', 2, 5000)).toBe(2);
}

/** Kills the master, and restarts it after `whileDown`. */
async function crash({ cluster, old, restart }: Cell, whileDown?: () => Promise<void>): Promise<void> {
  const replicas = await cluster.replicas();
  if (restart === 'complete') await old.command('SAVE');
  if (restart === 'loading' || restart === 'refusing') await configure(old, { 'min-replicas-to-write': 1 });
  if (restart === 'loading')
    await configure(old, { 'key-load-delay': 25_000, 'loading-process-events-interval-bytes': 1024 });
  // Like Sentinel's hello messages, this puts the replicas ahead of any snapshot.
  await old.command('PUBLISH', 'channel', 'message');
  await cluster.kill(old);
  await whileDown?.();
  if (restart !== 'loading') return await cluster.restart(old);
  // After this gap, nothing proves that the replicas are newer than the file.
  for (const replica of replicas) await awaitInfo(replica, /master_link_down_since_seconds:([5-9]|\d\d)/);
  // This resolves only when the file is loaded, and the response may stop the master before that.
  cluster.restart(old).catch(() => {});
  await awaitInfo(old, /\bloading:1/);
}

function awaitInfo(node: ClusterNode, pattern: RegExp): Promise<void> {
  return eventually(async () => expect(await node.command('INFO')).toMatch(pattern), patiently);
}

async function finishLoading(node: ClusterNode): Promise<void> {
  await eventually(() => node.command('CONFIG', 'SET', 'key-load-delay', 0), patiently);
}

/** Lets the replicas synchronize, and counts the current keys on the master. */
async function survivingKeys({ cluster, old }: Cell): Promise<unknown> {
  if (old.state === 'running') {
    await finishLoading(old);
    await eventually(() => old.command('CONFIG', 'SET', 'repl-diskless-sync-delay', 0));
  }
  const master = await cluster.master();
  await awaitInfo(master, /state=online/);
  const values = await master.command('MGET', ...Array.from({ length: all }, (_, i) => i + 1));
  return (values as (string | null)[]).filter((value) => value?.startsWith('current')).length;
}

/** Runs a guard through the crash, and returns its log. */
async function guard(cell: Cell, whenStarted?: () => Promise<void>): Promise<string> {
  const { cluster, old, restart, keys } = cell;
  const replaces = keys === all && restart !== 'complete';
  const stop = new AbortController();
  let log = '';
  const logged = (text: RegExp): Promise<void> => eventually(() => expect(log).toMatch(text), patiently);
  const running = cli(['guard', '--json', '--grace-ms', '90000', ...flags(cell)], {
    signal: stop.signal,
    onOutput: (text) => (log = text),
  });
  try {
    await logged(/"settings"/);
    await awaitPolls(old);
    await whenStarted?.().then(() => awaitPolls(old));
    await crash(cell, () => logged(/"reason":"(grace|paused)"/));
    await finishLoading(old);
    if (replaces) await logged(new RegExp(`"switch".*"port":${(await cluster.masterAfter(old)).port}`));
    await logged(/"action":"end"/);
  } finally {
    stop.abort();
    await running;
  }
  for (const text of ['"elect"', '"order"', 'restarted with older data'])
    expect(log.includes(text)).toBe(replaces);
  return log;
}

/** Waits until the guard has read the change counter twice. */
async function awaitPolls(master: ClusterNode): Promise<void> {
  await master.command('SLOWLOG', 'RESET');
  await configure(master, { 'slowlog-log-slower-than': 0, 'slowlog-max-len': 10_000 });
  await eventually(
    async () => {
      const log = JSON.stringify(await master.command('SLOWLOG', 'GET', 10_000));
      expect(log.match(/"persistence"/g)?.length).toBeGreaterThanOrEqual(2);
    },
    { intervalMs: 200 },
  );
}

async function pausedGuard(cell: Cell): Promise<void> {
  await fill(cell);
  expect(await cli(['pause', '--for', '10m', ...flags(cell)])).toMatchObject({ exitCode: 0 });
  expect(await guard(cell)).toContain('"reason":"paused"');
}

/** Nothing in `INFO` distinguishes a complete snapshot from one with old values, so both fail until the synchronization. */
async function repair(cell: Cell): Promise<void> {
  await responses.nothing(cell);
  const { exitCode, stdout } = await cli(['repair', '--yes', ...flags(cell)]);
  expect(stdout).toMatch(/^Nothing was changed: .*SENTINEL FAILOVER \S+ at/);
  expect(exitCode).toBe(1);
  await survivingKeys(cell);
  await cell.cluster.settled();
  expect(await cli(['repair', '--yes', ...flags(cell)])).toMatchObject({ exitCode: 0 });
}

interface Finding {
  readonly rule: string;
  readonly todo: string;
  readonly commands: readonly { readonly command: string }[];
}

/** Where the doctor leaves the choice to the operator, this one chooses the replica's data. */
async function doctor(cell: Cell, hasSupervisor: boolean): Promise<void> {
  const { cluster, old, restart } = cell;
  await responses.nothing(cell);
  const found = await diagnose(cell);
  const isProven = restart === 'empty' || restart === 'refusing';
  const commands = new Set(found.flatMap((one) => one.commands.map(({ command }) => command)));
  expect([...commands]).toEqual(isProven ? [`SENTINEL FAILOVER ${cluster.name}`] : []);
  if (isProven)
    expect(found.map(({ todo }) => todo).join()).not.toMatch(/Bring the replicas back|masterauth/);

  const advice = adviceOf(restart === 'loading' ? 'refuses-writes' : 'replica-link', found);
  const [unsupervised = '', supervised = ''] = advice.split('If a supervisor');
  await runPrintedCommands(cluster, hasSupervisor ? supervised : unsupervised);
  if (old.state === 'stopped')
    await runPrintedCommands(
      cluster,
      await eventually(async () => adviceOf('node-down', await diagnose(cell)), patiently),
    );
  await cluster.masterAfter(old);
}

async function diagnose(cell: Cell): Promise<Finding[]> {
  const { exitCode, stdout } = await cli(['doctor', '--json', '--fail-on', 'problem', ...flags(cell)]);
  expect(exitCode).toBe(1);
  return (JSON.parse(stdout) as { findings: Finding[] }).findings;
}

function adviceOf(rule: string, found: readonly Finding[]): string {
  const finding = found.find((one) => one.rule === rule);
  if (!finding) throw new Error(`The doctor does not report ${rule}.`);
  return finding.todo;
}

function flags({ cluster }: Cell): string[] {
  return [...flagsOf(cluster), '--timeout-ms', '5000'];
}
