import { monitorEventLoopDelay } from 'node:perf_hooks';
import { connectRedis, type ReadMany, type RedisClientOptions } from '@switchmaster/testing';
import { clientSpec } from '../clients/index.ts';
import type { Client, Deployment } from '../clients/types.ts';
import { watchAlerts } from './alerts.ts';
import { readKey, Traffic, type TrafficResult } from './traffic.ts';

export interface ClientOutcome extends TrafficResult {
  readonly client: string;
  /** How often the library reported a lost connection. GLIDE and the caches do not report it. */
  readonly closed: number;
}

/** What one process noticed of one failover. */
export interface Outcome {
  readonly clients: readonly ClientOutcome[];
  readonly alerts: readonly string[];
  readonly maxStallMs: number;
}

interface Subject {
  readonly name: string;
  readonly writing: Client;
  readonly reading: Client;
  readonly events: { closed: number };
}

/** The clients of one process. They stay connected from one failover to the next. */
export class Application {
  readonly #subjects: Subject[] = [];
  readonly #traffic = new Map<Subject, Traffic>();
  readonly #alerts = new Set<string>();
  readonly #delay = monitorEventLoopDelay({ resolution: 10 });

  constructor() {
    watchAlerts((alert) => this.#alerts.add(alert));
  }

  /** A Redis client reads on a second connection, because replies keep their order. A cache has only one. */
  async connect(name: string, deployment: Deployment): Promise<void> {
    const events = { closed: 0 };
    const connect = (): Promise<Client> =>
      clientSpec(name).connect(deployment, { onClosed: () => events.closed++ });
    const writing = await connect();
    await writing.set(readKey, 'value');
    this.#subjects.push({ name, writing, reading: writing.incr ? await connect() : writing, events });
  }

  start(number: number, perSecond: number): void {
    this.#delay.reset();
    this.#delay.enable();
    for (const subject of this.#subjects) {
      const { name, writing, reading } = subject;
      this.#traffic.set(subject, new Traffic(writing, reading, `${name}:${number}:`, perSecond));
    }
  }

  /** Closed clients and alerts count since the previous call, so that late ones are not missed. */
  async finish(master: RedisClientOptions): Promise<Outcome> {
    this.#delay.disable();
    using connection = await connectRedis({ ...master, timeoutMs: 10_000 });
    const onMaster: ReadMany = async (keys) =>
      (await connection.command('MGET', ...keys)) as (string | null)[];
    const clients = await Promise.all(
      [...this.#traffic].map(async ([{ name, events }, traffic]): Promise<ClientOutcome> => {
        const outcome = { ...(await traffic.finish(onMaster)), client: name, closed: events.closed };
        events.closed = 0;
        return outcome;
      }),
    );
    const alerts = [...this.#alerts];
    this.#alerts.clear();
    return { clients, alerts, maxStallMs: this.#delay.max / 1e6 };
  }
}
