import type { Report } from '../../../packages/core/src/topology/replies/sentinel-messages.ts';
import { reportingSentinels } from '../../../packages/core/src/topology/state/consensus.ts';
import type { Change, Observation, Topology } from '../../../packages/core/src/topology/state/topology.ts';

/* What the checkers know about the resolver. */

export interface Transition {
  readonly before: Topology;
  readonly observation: Observation;
  readonly after: Topology;
  readonly changes: readonly Change[];
  readonly now: number;
}

export interface RoleReply {
  readonly kind: string;
  readonly linkedTo: string | undefined;
  readonly askedAt: number;
  readonly at: number;
}

/** The last reply of each node. The checkers keep their own record, because the topology's is under test. */
export type RoleReplies = ReadonlyMap<string, RoleReply>;

/** The reports that name another master than the one in use. */
export function otherReports({ sentinels, master }: Topology): Report[] {
  return reportingSentinels(sentinels)
    .map(([, report]) => report)
    .filter((report) => report.master?.host !== master?.host);
}
