// One turn of one client, in a process of its own. It prints its figure.

import { setTimeout as sleep } from 'node:timers/promises';
import type { Client, Deployment } from '../contestants/contestant.ts';
import { contestant } from '../contestants/index.ts';
import type { Measure } from './loads.ts';

// The loader switches source maps on, which can take a third of the heap.
process.setSourceMapsEnabled(false);

const value = 'x'.repeat(32);
const keys = 1000;
const leadInMs = 600;
const rateMs = 1000;
const turnsMs = 3000;
const clients = 100;

const measures: Readonly<Record<Measure, (level: number) => Promise<number>>> = {
  set: async (inFlight) => {
    const client = await connect();
    return await rate(inFlight, (n) => client.set(`key${n % keys}`, value));
  },
  get: async (inFlight) => {
    // A client with `readReplicas` would read its own writes from the master.
    const [writer, client] = [await connect(), await connect()];
    for (let n = 0; n < keys; n++) await writer.set(`key${n}`, value);
    return await rate(inFlight, (n) => client.get(`key${n % keys}`));
  },
  /** What `wrap()` asks of a store for a key that is not there. */
  wrap: async (inFlight) => {
    const client = await connect();
    return await rate(inFlight, async (n) => {
      await client.get(`${process.pid}-${n}`);
      await client.set(`${process.pid}-${n}`, value);
    });
  },
  turns,
  heap,
};

const [measure = '', level = '', name = '', deployment = ''] = process.argv.slice(2);
process.stdout.write(`${await measures[measure as Measure](Number(level))}\n`);
process.exit();

function connect(): Promise<Client> {
  return contestant(name).connect(JSON.parse(deployment) as Deployment);
}

/** Operations per second, with so many unanswered at all times. */
async function rate(inFlight: number, operation: (n: number) => Promise<unknown>): Promise<number> {
  let done = 0;
  const over = new AbortController();
  const lane = async (): Promise<void> => {
    while (!over.signal.aborted) {
      await operation(done);
      done++;
    }
  };
  const lanes = Array.from({ length: inFlight }, lane);
  await sleep(leadInMs);
  const [before, at] = [done, performance.now()];
  await sleep(rateMs);
  const perSecond = ((done - before) * 1000) / (performance.now() - at);
  over.abort();
  await Promise.all(lanes);
  return perSecond;
}

/** The 99th percentile of a write, where every turn of the event loop takes so long. */
async function turns(turnMs: number): Promise<number> {
  const client = await connect();
  await client.set('key', value);
  await sleep(leadInMs);
  const tookMs: number[] = [];
  const pending: Promise<unknown>[] = [];
  const turn = (): void => {
    const at = performance.now();
    pending.push(client.set('key', value).then(() => tookMs.push(performance.now() - at)));
    while (performance.now() < at + turnMs);
  };
  // In the timer itself. After `await sleep(1)`, Node.js 20 may skip a reading as soon as the process has any other timer.
  for (const end = performance.now() + turnsMs; performance.now() < end;)
    await new Promise((resolve) => setTimeout(() => resolve(turn()), 1));
  await Promise.all(pending);
  return tookMs.toSorted((a, b) => a - b)[Math.floor(tookMs.length * 0.99)] ?? NaN;
}

/** What each client after the first adds to the heap. */
async function heap(): Promise<number> {
  const { heapUsed } = await import('../program/heap.ts');
  const all = [await connect()];
  await sleep(leadInMs);
  const before = heapUsed();
  while (all.length <= clients) all.push(await connect());
  await sleep(leadInMs);
  return (heapUsed() - before) / clients;
}
