import { type RenderedAdvice, renderAdvice } from './advice.ts';
import { masterIsHealthy } from './preconditions.ts';
import { severities, type Finding, type Rule, type Severity } from './rule.ts';
import { rules } from './rules/index.ts';
import type { Snapshot } from '../snapshot/snapshot.ts';

/** A finding, with the name of its rule and its formatted advice. */
export interface Diagnosis extends Omit<Finding, 'todo'>, Partial<RenderedAdvice> {
  readonly rule: string;
  readonly todo: string;
}

/** Runs the rules, and sorts the findings by severity. */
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

export function hasSeverityAtLeast(
  findings: readonly Pick<Diagnosis, 'severity'>[],
  severity: Severity,
): boolean {
  return findings.some((one) => severities.indexOf(one.severity) <= severities.indexOf(severity));
}
