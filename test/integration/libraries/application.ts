// An application that uses every library, either on the plain clients or on ours.
import { AsyncLocalStorage } from 'node:async_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import { sentinelConnection } from '@switchmaster/ioredis';
import { Redis } from 'ioredis';
import { serveCalls } from '@switchmaster/bench/util/remote';
import type { SituationName } from './situations.ts';
import { libraries } from './table.ts';
import { Trial, type Outcome } from './trial.ts';
import { ignore, type Deployment, type Setup } from './workload.ts';

export type Kind = 'plain' | 'ours';

/** By the name of the library. */
export type Outcomes = Record<string, Outcome>;

function setupFor(kind: Kind, name: string, deployment: Deployment): Omit<Setup, 'work' | 'wrong'> {
  const isPlain = kind === 'plain';
  const options: Setup['options'] = () =>
    isPlain ? structuredClone(deployment) : sentinelConnection(deployment);
  return { isPlain, name, deployment, options, client: () => new Redis(options()).on('error', ignore) };
}

export class Application {
  readonly #trials = new Map<string, Trial>();
  /** The library on whose behalf the current code runs. */
  readonly #library = new AsyncLocalStorage<string>();

  /** Resolves with the libraries that did not get ready in time. */
  async prepare(
    kind: Kind,
    deployment: Deployment,
    situation: SituationName,
    timeoutMs: number,
  ): Promise<string[]> {
    process.on('unhandledRejection', (error) => this.#onUnhandled(error));
    const loaded = await Promise.all(libraries.map(async (one) => ({ ...one, start: await one.load() })));
    for (const [index, { name, start, losesIn = [] }] of loaded.entries()) {
      const setup = setupFor(kind, `${kind}-${index}`, deployment);
      this.#library.run(name, () =>
        this.#trials.set(name, new Trial(start, setup, losesIn.includes(situation))),
      );
    }
    const late = new Set(this.#trials.keys());
    const prepared = this.#each((trial, name) => trial.prepare().then(() => late.delete(name)));
    await Promise.race([prepared, sleep(timeoutMs)]);
    return [...late];
  }

  async proceed(): Promise<void> {
    await this.#each((trial) => trial.proceed());
  }

  async finish(timeoutMs: number): Promise<Outcomes> {
    await Promise.race([this.#each((trial) => trial.finish()), sleep(timeoutMs)]);
    return Object.fromEntries([...this.#trials].map(([name, { outcome }]) => [name, outcome]));
  }

  #each(act: (trial: Trial, name: string) => Promise<unknown>): Promise<unknown> {
    return Promise.all([...this.#trials].map(([name, trial]) => this.#library.run(name, act, trial, name)));
  }

  /** A rejection of unknown origin counts against every library. */
  #onUnhandled(error: unknown): void {
    const origin = this.#library.getStore();
    for (const [name, trial] of this.#trials)
      if (name === (origin ?? name)) trial.unhandled.push(String(error));
  }
}

serveCalls(() => new Application());
