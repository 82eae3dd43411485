import { formatAddress, type NodeAddress } from '@switchmaster/core';
import { nodeSettings } from '../../diagnosis/rules/node-settings.ts';
import { type Diagnosis, runRules } from '../../diagnosis/run-rules.ts';
import type { Snapshot } from '../../snapshot/snapshot.ts';

/** The doctor rules whose problems would break a failover, or cause an outage after it. */
const blockingRules: ReadonlySet<string> = new Set([
  'stuck-failover',
  'stale-master',
  'master-address',
  'node-down',
  'false-alarm',
  'no-replica',
  'replica-link',
  'replica-priority',
  'ckquorum',
  'quorum',
  'tilt',
  'server-rights',
  'renamed-commands',
  'client-users',
  'master-auth',
  'min-replicas',
  'failover-timeout',
]);

export interface Problems {
  /** Problems that stop a switchover unless `--force` is passed. */
  readonly blockers: readonly Diagnosis[];
  /** Problems that are only printed as warnings before the confirmation. */
  readonly others: readonly Diagnosis[];
}

/** The doctor's findings of severity `problem`. */
export function problemsOf(snapshot: Snapshot): Problems {
  const problems = runRules(snapshot).filter(({ severity }) => severity === 'problem');
  const isBlocker = ({ rule }: Diagnosis): boolean => blockingRules.has(rule);
  return {
    blockers: problems.filter(isBlocker),
    others: problems.filter((problem) => !isBlocker(problem)),
  };
}

/** The doctor's warnings about settings, such as `maxmemory`, that change for the clients when the candidate is promoted. */
export function differingSettings(snapshot: Snapshot, candidate: NodeAddress): Diagnosis[] {
  return runRules(snapshot, [nodeSettings]).filter(({ about }) => about.includes(formatAddress(candidate)));
}
