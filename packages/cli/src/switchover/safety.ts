import { type Diagnosis, runRules } from '../doctor/run-rules.ts';
import type { Snapshot } from '../doctor/snapshot.ts';

/** The rules whose problems are in the way of a failover, or would be felt after it. */
const blockingRules: ReadonlySet<string> = new Set([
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
  /** A switchover is not done while these last, unless it is forced. */
  readonly blockers: readonly Diagnosis[];
  /** Printed before the confirmation. */
  readonly others: readonly Diagnosis[];
}

/** The doctor's findings of severity `problem`. */
export function problemsOf(snapshot: Snapshot): Problems {
  const problems = runRules(snapshot).filter(({ severity }) => severity === 'problem');
  const isObstacle = ({ rule }: Diagnosis): boolean => blockingRules.has(rule);
  return {
    blockers: problems.filter(isObstacle),
    others: problems.filter((problem) => !isObstacle(problem)),
  };
}
