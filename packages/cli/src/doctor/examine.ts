import { type Command, give } from './advice.ts';
import { writesGoOn } from './outage.ts';
import { severities, type Finding, type Rule, type Severity } from './rule.ts';
import { rules } from './rules/index.ts';
import type { Survey } from './survey.ts';

/** A finding with its rule. */
export interface Diagnosis extends Omit<Finding, 'todo'> {
  readonly rule: string;
  readonly todo: string;
  /** `todo` without the commands. */
  readonly say?: string;
  /** What `todo` says to type, in this order. */
  readonly commands?: readonly Command[];
  /** The user has to answer this question with yes before typing the commands. */
  readonly ask?: string | undefined;
}

/** Applies rules, and puts what they find in order of severity. */
export function examine(survey: Survey, chosen: readonly Rule[] = rules): Diagnosis[] {
  const found = chosen.flatMap((rule) =>
    rule.check(survey).map(({ todo, ...finding }) => ({
      rule: rule.name,
      ...finding,
      ...give(todo, survey, writesGoOn),
    })),
  );
  return found.sort((a, b) => severities.indexOf(a.severity) - severities.indexOf(b.severity));
}

/** Whether there is anything at least as bad as `severity`. */
export function isAsBadAs(findings: readonly Pick<Diagnosis, 'severity'>[], severity: Severity): boolean {
  return findings.some((one) => severities.indexOf(one.severity) <= severities.indexOf(severity));
}
