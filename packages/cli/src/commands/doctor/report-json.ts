import { formatAddress } from '@switchmaster/core';
import { formatCommand } from '../../diagnosis/advice.ts';
import type { Diagnosis } from '../../diagnosis/run-rules.ts';
import { headlineOf } from '../../diagnosis/headline.ts';
import { memberJson, membersOf } from '../../snapshot/members.ts';
import type { Snapshot } from '../../snapshot/snapshot.ts';

/** What `--json` prints. */
export function reportJson(snapshot: Snapshot, findings: readonly Diagnosis[]): object {
  const { text, outage, writable } = headlineOf(snapshot);
  return {
    name: snapshot.name,
    headline: text,
    outage: outage !== undefined,
    writable: writable ?? null,
    members: membersOf(snapshot).map(memberJson),
    findings: findings.map(findingJson),
  };
}

function findingJson({ rule, severity, what, why, todo, about, question, commands = [] }: Diagnosis): object {
  return {
    rule,
    severity,
    what,
    why,
    todo,
    about,
    ask: question,
    commands: commands.map((command) => ({
      at: formatAddress(command.at),
      command: formatCommand(command),
      afterMs: command.afterMs,
      until: command.until,
    })),
  };
}
