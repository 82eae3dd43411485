import { type Command, renderAdvice } from './advice.ts';
import { masterIsHealthy } from './outage.ts';
import { severities, type Finding, type Rule, type Severity } from './rule.ts';
import { rules } from './rules/index.ts';
import type { Snapshot } from './snapshot.ts';

/** A finding with its rule. */
export interface Diagnosis extends Omit<Finding, 'todo'> {
  readonly rule: string;
  readonly todo: string;
  /** `todo` without the commands. */
  readonly text?: string;
  /** What `todo` says to type, in this order. */
  readonly commands?: readonly Command[];
  /** The user has to answer this question with yes before typing the commands. */
  readonly question?: string | undefined;
}

/** Applies rules, and puts what they find in order of severity. */
export function runRules(snapshot: Snapshot, chosen: readonly Rule[] = rules): Diagnosis[] {
  const found = chosen.flatMap((rule) =>
    rule.check(snapshot).map(({ todo, ...finding }) => ({
      rule: rule.name,
      ...finding,
      ...renderAdvice(todo, snapshot, masterIsHealthy),
    })),
  );
  return found.sort((a, b) => severities.indexOf(a.severity) - severities.indexOf(b.severity));
}

/** Whether there is anything at least as bad as `severity`. */
export function hasSeverityAtLeast(
  findings: readonly Pick<Diagnosis, 'severity'>[],
  severity: Severity,
): boolean {
  return findings.some((one) => severities.indexOf(one.severity) <= severities.indexOf(severity));
}
