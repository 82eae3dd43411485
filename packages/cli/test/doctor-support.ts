import { setMaxListeners } from 'node:events';
import { expectNoLeaks, snapshotHandles, type Cluster, type HandleCounts } from '@switchmaster/testing';
import { afterAll, beforeAll } from 'vitest';
import type { ConnectionOptions } from '../src/options/connection.ts';
import { openDeployment } from '../src/servers/deployment.ts';
import { runRules, type Diagnosis } from '../src/diagnosis/run-rules.ts';
import type { Snapshot } from '../src/snapshot/snapshot.ts';
import { collectSnapshot } from '../src/snapshot/collect.ts';

/** Fails the file if its tests leak sockets, timers or processes. Call it before any other hook. */
export function assertNoLeaks(): void {
  let before: HandleCounts;
  beforeAll(() => {
    before = snapshotHandles();
  });
  afterAll(() => expectNoLeaks(before));
}

/** For tests in which no server hangs, so that a busy machine causes no timeout. */
export const longTimeouts = { connectTimeoutMs: 20_000, commandTimeoutMs: 20_000 } as const;
export const longTimeoutFlag = '--timeout-ms=20000';

/** Connection options for a cluster. The timeouts are short, because some tests freeze servers. */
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
  setMaxListeners(0, signal);
  using deployment = await openDeployment(options, signal);
  return await collectSnapshot(deployment, signal);
}

/** The findings of all rules. */
export async function findings(
  cluster: Pick<Cluster, 'name' | 'sentinels'>,
  more?: Partial<ConnectionOptions>,
): Promise<Diagnosis[]> {
  return runRules(await takeSnapshot(optionsFor(cluster, more)));
}

/** `severity rule` of each finding. */
export function titles(found: readonly Diagnosis[]): string[] {
  return found.map(({ severity, rule }) => `${severity} ${rule}`);
}

export function ofRule(rule: string, found: readonly Diagnosis[]): Diagnosis[] {
  return found.filter((one) => one.rule === rule);
}
