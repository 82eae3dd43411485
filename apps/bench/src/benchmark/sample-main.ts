// Takes one measurement of one client in a fresh process, and prints the value.

import { setTimeout as sleep } from 'node:timers/promises';
import type { Client, Deployment } from '../clients/types.ts';
import { clientSpec } from '../clients/index.ts';
import type { Measure } from './loads.ts';

const value = 'x'.repeat(32);
const warmUpMs = 600;
const latencyDurationMs = 3000;
const clients = 100;

const measures: Readonly<Record<Measure, (level: number) => Promise<number>>> = { latency, heap };

const [measure = '', level = '', name = '', deployment = ''] = process.argv.slice(2);
process.stdout.write(`${await measures[measure as Measure](Number(level))}\n`);
process.exit();

function connect(): Promise<Client> {
  return clientSpec(name).connect(JSON.parse(deployment) as Deployment);
}

/** The p99 write latency when each event-loop iteration blocks for `blockMs`. */
async function latency(blockMs: number): Promise<number> {
  const client = await connect();
  await client.set('key', value);
  await sleep(warmUpMs);
  const latenciesMs: number[] = [];
  const pending: Promise<unknown>[] = [];
  const writeAndBlock = (): void => {
    const at = performance.now();
    pending.push(client.set('key', value).then(() => latenciesMs.push(performance.now() - at)));
    while (performance.now() < at + blockMs);
  };
  // Block inside the timer callback. After `await sleep(1)`, Node.js may skip a poll phase if the process
  // has any other timer.
  for (const end = performance.now() + latencyDurationMs; performance.now() < end;)
    await new Promise((resolve) => setTimeout(() => resolve(writeAndBlock()), 1));
  await Promise.all(pending);
  return latenciesMs.toSorted((a, b) => a - b)[Math.floor(latenciesMs.length * 0.99)] ?? NaN;
}

/** Heap bytes per additional client. */
async function heap(): Promise<number> {
  const { heapUsed } = await import('../util/heap.ts');
  const all = [await connect()];
  await sleep(warmUpMs);
  const before = heapUsed();
  while (all.length <= clients) all.push(await connect());
  await sleep(warmUpMs);
  return (heapUsed() - before) / clients;
}
