import { queryableNode } from './evidence.ts';
import type { Finding, Rule } from './rule.ts';
import type { Snapshot } from '../snapshot/snapshot.ts';

/** Makes a rule report a problem if it could check nothing. Under `--rule`, the rules that report the cause do not run. */
export function requiringEvidence(rule: Rule): Rule {
  return {
    ...rule,
    check(snapshot) {
      const found = rule.check(snapshot);
      return found.length > 0 ? found : unchecked(rule, snapshot);
    },
  };
}

/** `--guard` skips the nodes that cannot be queried. */
export const uncheckedGuardRights: Rule = requiringEvidence({
  name: 'guard-rights',
  summary: "The guard's permissions could not be checked on any node.",
  evidence: [queryableNode],
  blocksSwitchover: false,
  check: () => [],
});

function unchecked({ name, evidence }: Rule, snapshot: Snapshot): Finding[] {
  const [missing] = evidence.flatMap((findMissing) => findMissing(snapshot) ?? []);
  if (missing === undefined) return [];
  return [
    {
      severity: 'problem',
      what: `The rule ${name} could not be checked: ${missing}.`,
      why: 'The fault that this rule detects may be present.',
      todo: 'Run the doctor without --rule to see the cause, such as a missing password or ACL permission.',
      about: [],
    },
  ];
}
