import { eventually, expectNoLeaks, snapshotHandles, until } from '@switchmaster/testing';
import { expect } from 'vitest';
import { startExample, type Example, type ExampleOptions } from '../src/example.ts';
import type { LaneName, LaneState } from '../src/page/messages.ts';
import { PageClient } from './page-client.ts';

export const switchmasterLaneNames: readonly LaneName[] = [
  'ioredis',
  'node-redis',
  'valkey-glide',
  'nestjs',
  'cache-manager',
  'bullmq',
  'custom-client',
];

/** Operations per second in each lane. A busy machine cannot sustain more. */
export const ratePerSecond = 25;

/** A running example application and a client for its page API. */
export interface RunningExample extends AsyncDisposable {
  readonly example: Example;
  readonly page: PageClient;
}

/** Starts the example. Disposing of it checks for leaked handles. */
export async function runExampleApp(
  options: Pick<ExampleOptions, 'replicas' | 'downAfterMs'> & { readonly rate?: number },
): Promise<RunningExample> {
  const before = snapshotHandles();
  const common = { host: '127.0.0.1', port: 0, rate: ratePerSecond, baselines: false };
  const example = await startExample({ ...common, ...options });
  const page = new PageClient(example.url);
  await until(() => page.topology?.settled, { timeoutMs: 60_000 });
  const dispose = async (): Promise<void> => {
    await page[Symbol.asyncDispose]();
    await example[Symbol.asyncDispose]();
    await expectNoLeaks(before, { timeoutMs: 10_000 });
  };
  return { example, page, [Symbol.asyncDispose]: dispose };
}

/** The current state of the switchmaster lanes. */
export async function switchmasterLanes(page: PageClient): Promise<LaneState[]> {
  const { lanes } = await page.state();
  return lanes.filter((lane) => lane.ours);
}

/** Injects a fault or runs a repair, and expects it to succeed. */
export async function injectFault(page: PageClient, fault: string): Promise<void> {
  expect(await page.post(`/api/faults/${fault}`)).toMatchObject({
    status: 200,
    body: { fault, state: 'done' },
  });
}

/** Resolves when the last fault has its result, so that the next one is counted on its own. */
export async function waitForResult(page: PageClient): Promise<void> {
  const hasResult = async (): Promise<boolean> =>
    ['idle', 'final'].includes((await page.state()).verdict.state);
  await until(hasResult, { timeoutMs: 60_000, intervalMs: 250 });
}

/** Resolves when all writes acknowledged so far have been verified. */
export async function waitForVerification(page: PageClient): Promise<void> {
  const { lanes } = await page.state();
  const isVerified = ({ name, totals }: LaneState): boolean => {
    const { acknowledged = 0, unverified = 0 } = page.totals.get(name) ?? {};
    return acknowledged - unverified >= totals.acknowledged;
  };
  await eventually(() => lanes.every(isVerified), { timeoutMs: 60_000 });
}

/** Resolves when every switchmaster lane has acknowledged ten more operations. */
export async function waitForProgress(page: PageClient): Promise<void> {
  const { lanes } = await page.state();
  const before = new Map(lanes.map(({ name, totals }) => [name, totals.acknowledged]));
  const more = (lane: LaneName): number =>
    (page.totals.get(lane)?.acknowledged ?? 0) - (before.get(lane) ?? 0);
  const check = (): void => expect(switchmasterLaneNames.filter((lane) => more(lane) < 10)).toEqual([]);
  await eventually(check, { timeoutMs: 60_000 });
}
