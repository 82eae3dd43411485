import { setImmediate as nextIteration, setTimeout as sleep } from 'node:timers/promises';
import { connectRedis, type ReadMany, type RedisClientOptions } from '@switchmaster/testing';
import type { Deployment } from '../clients/types.ts';
import { type TraceEvent, watchResolvers, watchStalls } from './events.ts';
import { Traffic, type TrafficResult } from './traffic.ts';
import { connectWorkload, type Workload } from './workloads.ts';

export interface ClientOutcome extends TrafficResult {
  readonly client: string;
  /** How often the library reported a lost connection. GLIDE and the caches do not report it. */
  readonly closed: number;
}

/** What one process noticed of one fault. */
export interface Outcome {
  readonly clients: readonly ClientOutcome[];
  readonly events: readonly TraceEvent[];
}

/** The clients of one process. They stay connected from one fault to the next. */
export class Application {
  readonly #workloads = new Map<string, Workload>();
  readonly #traffic = new Map<string, Traffic>();
  readonly #closed: string[] = [];
  readonly #events: TraceEvent[] = [];

  constructor() {
    watchResolvers((event) => this.#events.push(event));
    watchStalls((event) => this.#events.push(event));
  }

  /** Loads ioredis in advance, so that a client can be created at an exact moment. */
  async preload(): Promise<void> {
    await Promise.all([import('@switchmaster/ioredis'), import('ioredis')]);
  }

  async connect(name: string, deployment: Deployment): Promise<void> {
    const onClosed = (): void => {
      this.#closed.push(name);
      this.#events.push({ at: Date.now(), text: `${name}: closed` });
    };
    this.#workloads.set(name, await connectWorkload(name, deployment, onClosed));
  }

  start(perSecond: number): void {
    for (const [name, workload] of this.#workloads)
      this.#traffic.set(name, new Traffic(workload, `${name}:${process.pid}:${Date.now()}:`, perSecond));
  }

  /** Blocks the event loop with a write of each client in flight. A busy loop would take CPU time from the servers. */
  async block(ms: number): Promise<void> {
    for (const traffic of this.#traffic.values()) traffic.send();
    await nextIteration();
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
  }

  /** Resolves when a new write of every client has been acknowledged, or after the timeout. */
  async resumed(timeoutMs: number): Promise<void> {
    const since = Date.now();
    for (const traffic of this.#traffic.values())
      while (traffic.isRunning && !traffic.hasWrittenSince(since) && Date.now() < since + timeoutMs)
        await sleep(50);
  }

  async stop(): Promise<void> {
    await Promise.all([...this.#traffic.values()].map((traffic) => traffic.stop()));
  }

  /** Closed clients and events count since the previous call, so that late ones are not missed. */
  async verify(master: RedisClientOptions): Promise<Outcome> {
    using connection = await connectRedis(master);
    const onMaster: ReadMany = async (keys) =>
      (await connection.command('MGET', ...keys)) as (string | null)[];
    const closed = this.#closed.splice(0);
    const clients: ClientOutcome[] = [];
    for (const [client, traffic] of this.#traffic)
      clients.push({
        ...(await traffic.verify(onMaster)),
        client,
        closed: closed.filter((name) => name === client).length,
      });
    return { clients, events: this.#events.splice(0) };
  }
}
