import { expectNoLeaks, snapshotHandles, type Cluster, type HandleCounts } from '@switchmaster/testing';
import { afterAll, beforeAll } from 'vitest';
import type { ConnectionOptions } from '../src/connection-options.ts';
import { openDeployment } from '../src/deployment.ts';
import { runRules, type Diagnosis } from '../src/doctor/run-rules.ts';
import type { Snapshot } from '../src/doctor/snapshot.ts';
import { collectSnapshot } from '../src/doctor/collect.ts';

/** To be called first in a file: nothing may be left when its tests are over. */
export function assertNoLeaks(): void {
  let before: HandleCounts;
  beforeAll(() => {
    before = snapshotHandles();
  });
  afterAll(() => expectNoLeaks(before));
}

/** How the doctor reaches a cluster. The timeout is short, since some servers are frozen on purpose. */
export function optionsFor(
  { name, sentinels }: Pick<Cluster, 'name' | 'sentinels'>,
  more: Partial<ConnectionOptions> = {},
): ConnectionOptions {
  return {
    name,
    sentinels: sentinels.map(({ host, port }) => `${host}:${port}`),
    sentinel: {},
    node: {},
    mapAddress: (address) => address,
    connectTimeoutMs: 1000,
    commandTimeoutMs: 1000,
    ...more,
  };
}

export async function takeSnapshot(options: ConnectionOptions): Promise<Snapshot> {
  const { signal } = new AbortController();
  using deployment = await openDeployment(options, signal);
  return await collectSnapshot(deployment, signal);
}

/** What all rules together find. */
export async function findings(
  cluster: Pick<Cluster, 'name' | 'sentinels'>,
  more?: Partial<ConnectionOptions>,
): Promise<Diagnosis[]> {
  return runRules(await takeSnapshot(optionsFor(cluster, more)));
}

/** `severity rule` of each finding, which is what most tests are about. */
export function titles(found: readonly Diagnosis[]): string[] {
  return found.map(({ severity, rule }) => `${severity} ${rule}`);
}

/** What one rule finds. */
export function ofRule(rule: string, found: readonly Diagnosis[]): Diagnosis[] {
  return found.filter((one) => one.rule === rule);
}
