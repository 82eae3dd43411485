import { type Diagnosis, examine } from '../doctor/examine.ts';
import type { Survey } from '../doctor/survey.ts';

/** The rules whose problems are in the way of a failover, or would be felt after it. */
const obstructive: ReadonlySet<string> = new Set([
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
  readonly obstacles: readonly Diagnosis[];
  /** Printed before the confirmation. */
  readonly others: readonly Diagnosis[];
}

/** The doctor's findings of severity `problem`. */
export function problemsOf(survey: Survey): Problems {
  const problems = examine(survey).filter(({ severity }) => severity === 'problem');
  const isObstacle = ({ rule }: Diagnosis): boolean => obstructive.has(rule);
  return {
    obstacles: problems.filter(isObstacle),
    others: problems.filter((problem) => !isObstacle(problem)),
  };
}
