import { getHeapCodeStatistics } from 'node:v8';
import {
  type Address,
  blockEventLoop,
  connectRedis,
  expectNoLeaks,
  snapshotHandles,
  Writer,
  type WriterStats,
} from '@switchmaster/testing';
import { clientSpec } from '../clients/index.ts';
import { startOurProxy } from '../clients/proxies.ts';
import type { Client, Deployment, StartedProxy } from '../clients/types.ts';
import { heapUsed } from '../util/heap.ts';

/** A client's write statistics for one round of writing. */
export interface ClientStats {
  readonly client: string;
  readonly stats: Omit<WriterStats, 'acks'>;
  /** The longest time without an acknowledged write that survived. */
  readonly downtimeMs: number;
}

/** The clients and their writers. It runs in a child process, and `ClientProcess` calls its methods. */
export class ClientHost {
  readonly #clients = new Map<string, Client>();
  readonly #writers = new Map<string, Writer>();
  readonly #handles = snapshotHandles();
  readonly #errors: string[] = [];
  #proxy: StartedProxy | undefined;

  constructor() {
    const record = (error: unknown): void =>
      void this.#errors.push(`unhandled: ${error instanceof Error ? error.stack : String(error)}`);
    process.on('unhandledRejection', record).on('uncaughtException', record);
    process.on('exit', () => void this.#proxy?.[Symbol.asyncDispose]());
  }

  /** @param specs The name of a client spec for each label. */
  async connect(specs: Readonly<Record<string, string>>, deployment: Deployment): Promise<void> {
    for (const [label, name] of Object.entries(specs)) {
      const { startProxy, connect } = clientSpec(name);
      const proxy =
        startProxy && (this.#proxy ??= await startOurProxy(deployment, environmentOf(deployment)));
      this.#clients.set(
        label,
        await connect({ ...deployment, address: proxy?.address ?? deployment.address }),
      );
    }
  }

  /** Starts a round of writing. The keys are `prefix:label:number`. */
  start(prefix: string, perSecond: number): void {
    for (const [label, client] of this.#clients) {
      const set = (key: string, value: string): Promise<unknown> => client.set(key, value);
      const writer = new Writer({ set, prefix: `${prefix}:${label}:`, perSecond });
      this.#writers.set(label, writer);
      writer.start();
    }
  }

  /** Resolves when every client has got `count` more acknowledgements. */
  async more(count: number): Promise<void> {
    await Promise.all(
      [...this.#writers].map(([label, writer]) =>
        writer.more(count, { timeoutMs: 30_000 }).catch((error: unknown) => {
          throw new Error(`${label}: ${(error as Error).message}`);
        }),
      ),
    );
  }

  async stop(timeoutMs: number): Promise<void> {
    await Promise.all([...this.#writers.values()].map((writer) => writer.stop({ timeoutMs })));
  }

  /** Verifies the round's writes. Times are converted to the caller's `performance.now()`, given its time origin. */
  async verify(master: Address, timeOrigin: number): Promise<ClientStats[]> {
    using connection = await connectRedis(master);
    const onMaster = async (keys: readonly string[]): Promise<(string | null)[]> =>
      (await connection.command('MGET', ...keys)) as (string | null)[];
    const convert = (ms: number): number => ms + performance.timeOrigin - timeOrigin;
    const results: ClientStats[] = [];
    for (const [client, writer] of this.#writers) {
      const { acks, ...stats } = await writer.check(this.#clients.get(client)?.readBack ?? onMaster);
      const lostRuns = stats.lostRuns.map(({ count, fromMs, toMs, untilMs }) => ({
        count,
        fromMs: convert(fromMs),
        toMs: convert(toMs),
        untilMs: untilMs && convert(untilMs),
      }));
      const kept = acks.filter(({ lost }) => !lost).map(({ atMs }) => atMs);
      const gaps = kept.map((atMs, i) => atMs - (kept[i - 1] ?? atMs));
      const downtimeMs = Math.round(gaps.reduce((a, b) => Math.max(a, b), stats.longestGapMs));
      results.push({ client, stats: { ...stats, lostRuns }, downtimeMs });
    }
    return results;
  }

  block(ms: number): void {
    blockEventLoop(ms);
  }

  async fillJournals(): Promise<void> {
    for (const client of this.#clients.values()) await client.fillJournal?.();
  }

  /** Leaves out compiled code, which grows by several MiB as more functions are optimized. */
  heapMiB(): number {
    // The buffers that a garbage collection frees still count until the next one.
    heapUsed();
    const used = heapUsed();
    const code = getHeapCodeStatistics();
    return (used - code.code_and_metadata_size - code.bytecode_and_metadata_size) / 2 ** 20;
  }

  /** Closes the clients. Returns the unhandled errors and the leaks of this process. */
  async close(): Promise<string[]> {
    await this.stop(0);
    await Promise.allSettled([...this.#clients.values()].map((client) => client.close()));
    await this.#proxy?.[Symbol.asyncDispose]();
    await expectNoLeaks(this.#handles).catch((error: unknown) => this.#errors.push(String(error)));
    return this.#errors;
  }
}

function environmentOf({ access }: Deployment): NodeJS.ProcessEnv | undefined {
  return (
    access && {
      ...process.env,
      SWITCHMASTER_NODE_USERNAME: access.node.username,
      SWITCHMASTER_NODE_PASSWORD: access.node.password,
      SWITCHMASTER_SENTINEL_USERNAME: access.sentinel.username,
      SWITCHMASTER_SENTINEL_PASSWORD: access.sentinel.password,
    }
  );
}
