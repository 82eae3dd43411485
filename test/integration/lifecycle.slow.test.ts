// A process can start, freeze and stop at any time. Each adapter and the store must then do what its plain library does.
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { bundleProgram } from '@switchmaster/test-support/bundle';
import { Program } from '@switchmaster/test-support/program';
import { eventually, startCluster, type Cluster, type TcpProxy } from '@switchmaster/testing';
import { expect, onTestFinished, test } from 'vitest';
import type { Library } from './lifecycle-program.ts';

const file = await bundleProgram('test/integration/lifecycle-program.ts');
const libraries: readonly Library[] = [
  'ioredis',
  'ioredis with resending',
  'ioredis without resending',
  'node-redis',
  'GLIDE',
  'store',
];

/** Longer than the program's timer, and long enough to make the resolver's check of the master's role 250 ms late. */
const freezeMs = 1500;
/** A plain client may never reply. It gets this much more time than ours. */
const plainGraceMs = 500;

/** An application in a process of its own, with a client of each library. */
class App {
  readonly #kind: string;
  readonly program: Program;

  constructor(kind: 'plain' | 'switchmaster', cluster: Cluster) {
    this.#kind = kind;
    this.program = new Program(file, [kind, `${cluster.sentinels[0]?.port}`, `${cluster.nodes[0]?.port}`]);
  }

  /** The process writes at once, or from a timer if `key` ends in `timer`. */
  write(key: string): void {
    this.program.child.stdin?.write(`${this.#kind} ${key}\n`);
  }

  async printed(text: string): Promise<void> {
    const { program } = this;
    await program.whileRunning(eventually(() => program.stdout.includes(text), { timeoutMs: 30_000 }));
  }

  async replied(key: string): Promise<void> {
    for (const library of libraries) await this.printed(`${key} ${library}: `);
  }

  /** Stops the idle process. Until the signal takes effect, the process can still notice that a connection closes. */
  async freeze(): Promise<void> {
    await this.#reachedState('sleeping');
    this.program.child.kill('SIGSTOP');
    await this.#reachedState('stopped');
  }

  /** Makes the process set the timer that writes `key`, and stop itself in the same callback. */
  async freezeWhileBusy(key: 'busy timer'): Promise<void> {
    this.write(key);
    await this.printed('waiting');
    await this.#reachedState('stopped');
  }

  async #reachedState(state: 'sleeping' | 'stopped'): Promise<void> {
    if (process.platform !== 'linux') return;
    const status = `/proc/${this.program.child.pid}/status`;
    await eventually(() => readFileSync(status, 'utf8').includes(`(${state})`), { intervalMs: 1 });
  }

  /** The libraries whose write was not acknowledged, or has not run exactly once on the master. */
  async failures(key: string, cluster: Cluster): Promise<Record<string, string>> {
    const { stdout } = this.program;
    const master = await cluster.master();
    const failures: Record<string, string> = {};
    for (const library of libraries) {
      const outcome = new RegExp(`${key} ${library}: (.*)`).exec(stdout)?.[1] ?? 'no reply';
      const runs = Number(await master.command('GET', `cache::${this.#kind} ${key} ${library}`));
      if (outcome !== 'OK' || runs !== 1) failures[library] = `${outcome}, ran ${runs} times`;
    }
    return failures;
  }
}

type Apps = readonly [ours: App, plain: App];

interface Row {
  readonly title: string;
  /** Brings the applications into the situation, and makes them write `key`. */
  readonly act: (cluster: Cluster, apps: Apps, key: string) => Promise<void>;
  readonly key?: string;
  readonly replicas?: number;
  /** The failures that are allowed if the plain library fails too. */
  readonly allowed?: Partial<Record<Library, string>>;
}

const proxiesOf = (cluster: Cluster): TcpProxy[] =>
  [...cluster.nodes, ...cluster.sentinels].map((member) => cluster.proxy(member));

async function connect(apps: Apps): Promise<void> {
  for (const app of apps) app.write('warm');
  for (const app of apps) await app.replied('warm');
}

function afterFreeze(fault: (cluster: Cluster) => unknown): Row['act'] {
  return async (cluster, apps, key) => {
    await connect(apps);
    for (const app of apps) {
      if (key === 'timer') app.write(key);
      if (key === 'timer') await app.printed('waiting');
      await (key === 'busy timer' ? app.freezeWhileBusy(key) : app.freeze());
    }
    await Promise.all([sleep(freezeMs), fault(cluster)]);
    for (const app of apps) {
      if (!key.endsWith('timer')) app.write(key);
      app.program.child.kill('SIGCONT');
    }
  };
}

async function closeConnections(cluster: Cluster): Promise<void> {
  await (await cluster.master()).command('CLIENT', 'KILL', 'TYPE', 'normal');
}

async function failOver(cluster: Cluster): Promise<void> {
  const old = await cluster.master();
  await cluster.failover();
  await cluster.masterAfter(old);
}

const rows: readonly Row[] = [
  {
    title: 'of a new process, with round trips of 80 ms',
    async act(cluster, apps, key) {
      for (const proxy of proxiesOf(cluster)) proxy.delayMs = 40;
      for (const app of apps) app.write(key);
    },
  },
  { title: 'after a freeze', act: afterFreeze(() => {}) },
  { title: 'after a freeze in which the connections were closed', act: afterFreeze(closeConnections) },
  {
    title: 'of a timer, after a freeze in which the connections were closed',
    act: afterFreeze(closeConnections),
    key: 'timer',
  },
  {
    title: 'after a freeze in which the connections were reset',
    act: afterFreeze((cluster) => proxiesOf(cluster).forEach((proxy) => proxy.cut())),
  },
  {
    title: 'after a freeze in which the connections were silently dropped',
    act: afterFreeze((cluster) => proxiesOf(cluster).forEach((proxy) => proxy.blackholeExisting())),
    allowed: { store: 'not stored, ran 0 times' },
  },
  { title: 'after a freeze in which the master changed', act: afterFreeze(failOver), replicas: 1 },
  {
    title: 'of a timer, after a freeze in which the master changed',
    act: afterFreeze(failOver),
    // Only the freeze of a busy process is certain to be detected as a stall.
    key: 'busy timer',
    replicas: 1,
  },
  {
    title: 'of a timer, after an idle freeze in which the master changed',
    act: afterFreeze(failOver),
    key: 'timer',
    replicas: 1,
  },
];

async function start(replicas = 0): Promise<{ cluster: Cluster; apps: Apps }> {
  const cluster = await startCluster({ replicas, sentinels: 1, proxied: true, downAfterMs: 30_000 });
  onTestFinished(() => cluster.stop());
  const apps = [new App('switchmaster', cluster), new App('plain', cluster)] as const;
  for (const app of apps) await app.printed('loaded');
  return { cluster, apps };
}

test.for(rows.map((row) => [row.title, row] as const))('the first write %s', async ([, row]) => {
  const { act, key = 'first', replicas, allowed = {} } = row;
  const { cluster, apps } = await start(replicas);
  const [ours, plain] = apps;
  await act(cluster, apps, key);
  await ours.replied(key);
  await sleep(plainGraceMs);
  const failures = await ours.failures(key, cluster);
  expect(allowed).toMatchObject(failures);
  expect(Object.keys(await plain.failures(key, cluster))).toEqual(
    expect.arrayContaining(Object.keys(failures)),
  );
});

test('a process that closes its clients without Redis exits', async () => {
  const { cluster, apps } = await start();
  await connect(apps);
  for (const member of [...cluster.nodes, ...cluster.sentinels]) await cluster.kill(member);
  for (const { program } of apps) program.child.stdin?.end();
  const [{ program: ours }, { program: plain }] = apps;
  expect([await ours.end(), ours.stderr]).toEqual([0, '']);
  // The `disconnect()` of @keyv/redis sometimes never settles, so the plain process has no reliable exit code.
  for (const library of libraries.filter((name) => name !== 'store'))
    await eventually(() => expect(plain.stdout).toContain(`closed ${library}: OK`), { timeoutMs: 30_000 });
});
