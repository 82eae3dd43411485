import { formatAddress, type NodeAddress } from '@switchmaster/core';
import { rules } from '../../diagnosis/rules/index.ts';
import { nodeSettings } from '../../diagnosis/rules/node-settings.ts';
import { type Diagnosis, runRules } from '../../diagnosis/run-rules.ts';
import type { Snapshot } from '../../snapshot/snapshot.ts';

export interface Problems {
  /** Problems that stop a switchover unless `--force` is passed. */
  readonly blockers: readonly Diagnosis[];
  /** Problems that are only printed as warnings before the confirmation. */
  readonly others: readonly Diagnosis[];
}

/** The doctor's findings of severity `problem`. */
export function problemsOf(snapshot: Snapshot): Problems {
  const problems = runRules(snapshot).filter(({ severity }) => severity === 'problem');
  const isBlocker = ({ rule }: Diagnosis): boolean =>
    rules.some(({ name, blocksSwitchover }) => name === rule && blocksSwitchover);
  return {
    blockers: problems.filter(isBlocker),
    others: problems.filter((problem) => !isBlocker(problem)),
  };
}

/** The doctor's warnings about settings, such as `maxmemory`, that change for the clients when the candidate is promoted. */
export function differingSettings(snapshot: Snapshot, candidate: NodeAddress): Diagnosis[] {
  return runRules(snapshot, [nodeSettings]).filter(({ about }) => about.includes(formatAddress(candidate)));
}
