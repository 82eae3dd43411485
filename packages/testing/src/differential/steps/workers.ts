import { eventually } from '../../eventually.ts';
import { outcomeOf } from '../outcome.ts';
import type { ProgramSession } from '../session.ts';
import type { DifferentialClient } from '../types.ts';
import type { StepKind } from './step.ts';

export interface Workers {
  readonly kind: 'workers';
  readonly take: 'BLPOP' | 'BLMOVE' | 'BZPOPMIN' | 'XREADGROUP';
  readonly items: number;
  /** An additional worker blocks on the queue, and disconnects before the first item is pushed. */
  readonly oneLeaves: boolean;
}

/** The commands that create, fill and read one kind of queue. */
interface Queue {
  readonly before?: (key: string) => readonly string[];
  readonly push: (key: string, item: string) => readonly string[];
  readonly take: (key: string) => readonly string[];
}

const queues: Readonly<Record<Workers['take'], Queue>> = {
  BLPOP: { push: (key, item) => ['RPUSH', key, item], take: (key) => ['BLPOP', key, '0'] },
  BLMOVE: {
    push: (key, item) => ['RPUSH', key, item],
    take: (key) => ['BLMOVE', key, `${key}:done`, 'LEFT', 'RIGHT', '0'],
  },
  BZPOPMIN: { push: (key, item) => ['ZADD', key, '1', item], take: (key) => ['BZPOPMIN', key, '0'] },
  XREADGROUP: {
    before: (key) => ['XGROUP', 'CREATE', key, 'workers', '$', 'MKSTREAM'],
    push: (key, item) => ['XADD', key, '*', 'item', item],
    take: (key) => ['XREADGROUP', 'GROUP', 'workers', 'one', 'COUNT', '1', 'BLOCK', '0', 'STREAMS', key, '>'],
  },
};

/** Generous, because hundreds of programs reconnect at once after a crash. */
const timeoutMs = 30_000;

/** Two workers block on a queue. Each item is taken exactly once, and never by a worker that has disconnected. */
export const workers: StepKind<Workers> = {
  generate: (random) => ({
    kind: 'workers',
    take: random.pick(['BLPOP', 'BLMOVE', 'BZPOPMIN', 'XREADGROUP']),
    items: 2 + random.below(6),
    oneLeaves: random.below(2) === 1,
  }),
  format: ({ take, items, oneLeaves }) =>
    `workers({ take: '${take}', items: ${items}${oneLeaves ? ', oneLeaves: true' : ''} })`,
  run: async (step, session) => [await outcomeOf(work(step, session))],
  shrink: (step) => [
    ...(step.oneLeaves ? [{ ...step, oneLeaves: false }] : []),
    ...(step.items > 1 ? [{ ...step, items: step.items >> 1 }] : []),
  ],
};

async function work({ take, items, oneLeaves }: Workers, session: ProgramSession): Promise<unknown> {
  const queue = queues[take];
  const key = session.uniqueKey('queue');
  if (queue.before) await session.client.command(...queue.before(key));
  if (oneLeaves) await blockAndDisconnect(await session.extraClient(), queue.take(key));
  const consumers = [new Consumer(await session.extraClient()), new Consumer(await session.extraClient())];
  for (const consumer of consumers) void consumer.run(queue.take(key));
  const pushed: string[] = [];
  try {
    for (let i = 0; i < items; i++) {
      const item = `item${i}`;
      const outcome = await outcomeOf(session.client.command(...queue.push(key, item)));
      if ('reply' in outcome) pushed.push(item);
      await session.pause();
    }
    const taken = (): string[] => consumers.flatMap((consumer) => consumer.items);
    // A reply that was lost with its connection may have carried an item.
    const lost = (): string[] => pushed.filter((item) => !taken().includes(item));
    const errorCount = (): number => consumers.reduce((sum, consumer) => sum + consumer.errors, 0);
    const done = (): boolean => lost().length <= errorCount();
    await eventually(done, { timeoutMs }).catch(() => {});
    const duplicates = taken().filter((item, i, all) => all.indexOf(item) < i);
    const isValid = done() && duplicates.length === 0;
    // The program's own client got the error, and may have lost its `WATCH` or its database.
    if (isValid && pushed.length < items) throw new Error('some items could not be pushed');
    return { lost: done() ? [] : lost(), duplicates };
  } finally {
    for (const consumer of consumers) consumer.stop(session);
  }
}

/** Simulates a worker that is killed while it blocks. Its command must not take an item later. */
async function blockAndDisconnect(client: DifferentialClient, args: readonly string[]): Promise<void> {
  client.command(...args).catch(() => {});
  await new Promise((resolve) => setTimeout(resolve, 30));
  client.destroy();
  await new Promise((resolve) => setTimeout(resolve, 100));
}

class Consumer {
  readonly items: string[] = [];
  errors = 0;
  readonly #client: DifferentialClient;
  #isStopped = false;

  constructor(client: DifferentialClient) {
    this.#client = client;
  }

  async run(args: readonly string[]): Promise<void> {
    while (!this.#isStopped) {
      try {
        const item = /item\d+/.exec(JSON.stringify(await this.#client.command(...args)))?.[0];
        if (item) this.items.push(item);
      } catch {
        this.errors++;
        await new Promise((resolve) => setTimeout(resolve, 20));
      }
    }
  }

  stop(session: ProgramSession): void {
    this.#isStopped = true;
    session.destroyExtra(this.#client);
  }
}
