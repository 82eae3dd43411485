import { formatAddress } from '@switchmaster/core';
import type { Deployment } from '../../servers/deployment.ts';
import { duration, list } from '../../terminal/format.ts';
import { wasSeenRecently } from '../../snapshot/master-state.ts';
import {
  addressesOf,
  isQueryable,
  masterOf,
  monitoringSentinels,
  type Snapshot,
} from '../../snapshot/snapshot.ts';
import { type ExitCode, exitCodes } from '../../terminal/exit-code.ts';
import type { Output } from '../../terminal/output.ts';
import { bulletList } from '../../terminal/wrap.ts';
import { endPause } from '../../temporary-settings/pause/apply.ts';
import { uncheckedSentinels } from '../../temporary-settings/pause/coverage.ts';
import { planFailover, remainingFailoverBlockers } from '../../temporary-settings/pause/plan.ts';
import { type Change, pauseOf } from '../../temporary-settings/pause/state.ts';

/** Ends the pause that `snapshot` shows, and prints the result. */
export async function resume(
  { name, servers }: Deployment,
  snapshot: Snapshot,
  output: Output,
): Promise<ExitCode> {
  const changes = pauseOf(snapshot)?.changes ?? [];
  const failures = await endPause(servers, name, changes, isMasterUp(snapshot));
  const reasons = [...failures, ...remainingFailoverBlockers(snapshot)];
  const unreachable = addressesOf(snapshot.sentinels.filter((one) => !isQueryable(one)));
  const verdict = reasons.length > 0 ? 'unfinished' : 'resumed';
  output.json({ verdict, name, changes: changes.map(changeJson), reasons, unreachable });
  if (reasons.length > 0) {
    const heading = output.colors.red('Unfinished: some sentinels may still be paused.');
    output.text([heading, ...bulletList(reasons, output.width)].join('\n'));
    return exitCodes.failed;
  }
  output.text(summary(snapshot, changes, uncheckedSentinels(snapshot).labels));
  return exitCodes.ok;
}

function summary(snapshot: Snapshot, changes: readonly Change[], unreachable: readonly string[]): string {
  const caveat =
    unreachable.length > 0
      ? ` Cannot reach ${list(unreachable)}, which may still be paused: run "switchmaster resume" again later.`
      : '';
  if (changes.length === 0) return `The sentinels of ${snapshot.name} were not paused.${caveat}`;
  if (!isMasterUp(snapshot)) return `Resumed. ${describeFailover(snapshot)}${caveat}`;
  const downAfter = duration(Math.max(...changes.map(({ to }) => to)));
  return `Resumed: the sentinels fail over ${snapshot.name} when its master is down for ${downAfter}.${caveat}`;
}

/** Describes what the sentinels will do if the pause ends while the master is down. */
export function describeFailover(snapshot: Snapshot): string {
  const { replica } = planFailover(monitoringSentinels(snapshot));
  return replica
    ? `The master is down, so ending the pause starts a failover to ${formatAddress(replica)}.`
    : 'The master is down, and no replica is eligible for promotion. Run "switchmaster doctor".';
}

/** Whether the master is up. If this process cannot query it, it counts as up if a sentinel has reached it recently. */
export function isMasterUp(snapshot: Snapshot): boolean {
  const master = masterOf(snapshot);
  if (!master) return false;
  return isQueryable(master) ? master.role === 'master' : wasSeenRecently(snapshot, master);
}

export function changeJson({ at, ...values }: Change): object {
  return { at: formatAddress(at), ...values };
}
