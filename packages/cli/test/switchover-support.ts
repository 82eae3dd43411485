import { createRedis } from '@switchmaster/ioredis';
import { isRedis7OrLater } from '@switchmaster/test-support/server-version';
import { type Cluster, type ClusterNode, eventually, Writer, type WriterStats } from '@switchmaster/testing';
import { Redis } from 'ioredis';
import { createSentinel } from 'redis';
import type { Context } from '../src/terminal/context.ts';
import type { ExitCode } from '../src/terminal/exit-code.ts';
import { run } from '../src/main.ts';
import { aContext } from './program.ts';

export interface CliResult {
  readonly exitCode: ExitCode;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs the CLI in this process, without a terminal. */
export async function cli(
  argv: readonly string[],
  options: {
    readonly signal?: AbortSignal;
    /** Simulates a closed stdout. */
    readonly stdoutClosed?: AbortSignal;
    readonly env?: Context['env'];
    /** Called after each write, with all of stdout so far. */
    readonly onOutput?: (soFar: string) => void;
  } = {},
): Promise<CliResult> {
  const { context, written } = aContext({
    env: options.env ?? {},
    ...(options.signal && { signal: options.signal }),
    ...(options.stdoutClosed && { stdoutClosed: options.stdoutClosed }),
  });
  const stdout = {
    write: (chunk: string): void => {
      context.stdout.write(chunk);
      options.onOutput?.(written.stdout);
    },
  };
  const exitCode = await run(argv, { ...context, stdout });
  return { exitCode, ...written };
}

/** The connection flags for a cluster. */
export function flagsOf({ sentinels, name }: Cluster): string[] {
  return ['--name', name, ...sentinels.flatMap(({ host, port }) => ['--sentinel', `${host}:${port}`])];
}

export type ClientName = 'ioredis' | 'node-redis' | 'switchmaster-ioredis';

interface Connected {
  readonly set: (key: string, value: string) => Promise<unknown>;
  readonly close: () => void;
}

/** Each client is configured as its own documentation shows for Sentinel. */
const connect: Readonly<Record<ClientName, (cluster: Cluster) => Promise<Connected>>> = {
  ioredis: ({ name, sentinels }) => {
    const redis = new Redis({ name, sentinels: [...sentinels] });
    redis.on('error', () => {});
    return Promise.resolve({ set: (key, value) => redis.set(key, value), close: () => redis.disconnect() });
  },
  'node-redis': async ({ name, sentinels }) => {
    const client = createSentinel({ name, sentinelRootNodes: [...sentinels] });
    client.on('error', () => {});
    await client.connect();
    return { set: (key, value) => client.set(key, value), close: () => void client.destroy() };
  },
  'switchmaster-ioredis': ({ name, sentinels }) => {
    const redis = createRedis({ name, sentinels: [...sentinels] });
    redis.on('error', () => {});
    return Promise.resolve({ set: (key, value) => redis.set(key, value), close: () => redis.disconnect() });
  },
};

/** A client that keeps writing new keys until it is disposed of. */
export class Load implements Disposable {
  readonly writer: Writer;
  readonly #close: () => void;

  private constructor(client: Connected, prefix: string, perSecond: number) {
    this.writer = new Writer({ set: client.set, perSecond, prefix });
    this.#close = client.close;
  }

  static async start(
    cluster: Cluster,
    name: ClientName,
    { number = 0, perSecond = 1000 }: { readonly number?: number; readonly perSecond?: number } = {},
  ): Promise<Load> {
    const load = new Load(await connect[name](cluster), `${name}:${number}:`, perSecond);
    load.writer.start();
    await load.writer.more(50);
    return load;
  }

  /** Stops writing, and checks every acknowledged key. */
  async finish(master: ClusterNode): Promise<WriterStats> {
    await this.writer.stop();
    using client = await master.client();
    return await this.writer.check(async (keys) => {
      return (await client.command('MGET', ...keys)) as (string | null)[];
    });
  }

  [Symbol.dispose](): void {
    void this.writer.stop({ timeoutMs: 0 });
    this.#close();
  }
}

export interface Server {
  command(...command: readonly [string, ...(string | number)[]]): Promise<unknown>;
}

/** Sets Sentinel's internal timings, such as `INFO-PERIOD 500`. Has no effect before Redis 7.0. */
export async function setInfoPeriod(
  sentinels: readonly Server[],
  ...settings: readonly (string | number)[]
): Promise<void> {
  if (!isRedis7OrLater) return;
  await Promise.all(sentinels.map((sentinel) => sentinel.command('SENTINEL', 'DEBUG', ...settings)));
}

/** Makes the sentinels poll `INFO` often, so that they see new priorities quickly. */
export async function pollOften(cluster: Cluster): Promise<void> {
  await setInfoPeriod(cluster.sentinelHandles, 'INFO-PERIOD', 500);
}

/**
 * Waits until the sentinel at `index` is connected to all replicas. That takes up to a second after a failover or a
 * change of its credentials. Until then, a switchover chooses another leader.
 */
export async function awaitReconnection(cluster: Cluster, index: number): Promise<void> {
  const isConnected = async (): Promise<boolean> => {
    const rows = (await cluster.sentinelCommand(index, 'SENTINEL', 'REPLICAS', cluster.name)) as string[][];
    return rows.every((row) => row[row.indexOf('flags') + 1] === 'slave');
  };
  await eventually(isConnected, { what: `sentinel ${index} to reconnect to the replicas` });
}

/** What `--json` prints. */
export interface JsonReport {
  readonly verdict: string;
  readonly to?: string;
  readonly reasons?: readonly string[];
  readonly steps?: readonly { readonly action: string; readonly outcome: string; readonly detail: string }[];
}

/** `switchmaster switchover --yes --json` on a cluster. */
export async function switchover(
  cluster: Cluster,
  ...flags: readonly string[]
): Promise<{ readonly exitCode: ExitCode; readonly report: JsonReport }> {
  const { exitCode, stdout, stderr } = await cli([
    'switchover',
    '--yes',
    '--json',
    ...flagsOf(cluster),
    ...flags,
  ]);
  if (stdout === '') throw new Error(stderr);
  return { exitCode, report: JSON.parse(stdout) as JsonReport };
}

/** The actions that had the given outcome. */
export function stepsOf({ steps = [] }: JsonReport, wanted: string): string[] {
  return steps.filter(({ outcome }) => outcome === wanted).map(({ action }) => action);
}

/** A numeric field of `SENTINEL MASTER`, from each sentinel. */
export async function sentinelField({ name, sentinelHandles }: Cluster, field: string): Promise<number[]> {
  const replies = await Promise.all(sentinelHandles.map((one) => one.command('SENTINEL', 'MASTER', name)));
  return (replies as string[][]).map((row) => Number(row[row.indexOf(field) + 1]));
}

/** `replica-priority` of each node. */
export async function priorities({ nodes }: Cluster): Promise<number[]> {
  const replies = await Promise.all(nodes.map((node) => node.command('CONFIG', 'GET', 'replica-priority')));
  return replies.map((reply) => Number((reply as string[])[1]));
}
