import type { Colors, Output } from '../../terminal/output.ts';
import { wrap } from '../../terminal/wrap.ts';
import type { Command } from '../../diagnosis/advice.ts';
import type { Diagnosis } from '../../diagnosis/run-rules.ts';
import { headlineOf } from '../../diagnosis/headline.ts';
import { membersOf } from '../../snapshot/members.ts';
import { renderMembers } from '../../snapshot/render-members.ts';
import { severities, type Severity } from '../../diagnosis/rule.ts';
import type { Snapshot } from '../../snapshot/snapshot.ts';
import { count, list } from '../../terminal/format.ts';

const marks: Readonly<Record<Severity, string>> = { problem: '✗', warning: '!', note: 'i' };

export interface RenderContext extends Output {
  /** Formats commands for a shell. */
  readonly lines: (commands: readonly Command[]) => readonly string[];
  /** Whether `--rule` has chosen the rules. */
  readonly areRulesNamed: boolean;
}

/**
 * The full report. During an outage, warnings and notes are listed by rule name only, so that the problems stay on
 * screen, unless `--rule` has asked for them.
 */
export function renderReport(
  snapshot: Snapshot,
  findings: readonly Diagnosis[],
  context: RenderContext,
): string {
  const { colors, width, height, areRulesNamed } = context;
  const { text, outage, causes = [] } = headlineOf(snapshot);
  const paint = outage ? colors.red : colors.bold;
  const shown = outage && !areRulesNamed ? findings.filter((one) => one.severity === 'problem') : findings;
  const later = [...new Set(findings.map(({ rule }) => rule))].filter(
    (name) => !shown.some(({ rule }) => rule === name),
  );
  const parts = [
    wrap(`${snapshot.name}: ${text}`, width).map(paint).join('\n'),
    renderMembers(membersOf(snapshot), colors),
    ...groupSimilar(shown).map((group) => renderFindings(group, context)),
    ...(later.length > 0 ? [wrap(`To check after the outage: ${list(later)}.`, width).join('\n')] : []),
    renderSummary(findings, colors),
  ];
  const report = parts.join('\n\n');
  const [worst] = outage ? [outage] : findings;
  const urgent = [worst, causes[0]].flatMap((one) => one?.what ?? []).join(' ');
  const isCutOff = height !== undefined && report.split('\n').length >= height;
  return isCutOff && worst?.severity === 'problem'
    ? `${report}\n${wrap(`Most urgent: ${urgent}`, width).map(paint).join('\n')}`
    : report;
}

/** Merges findings that differ only in the server. */
function groupSimilar(findings: readonly Diagnosis[]): Diagnosis[][] {
  return [
    ...Map.groupBy(findings, ({ rule, severity, why, todo }) =>
      [severity, rule, why, todo].join('\n'),
    ).values(),
  ];
}

function renderFindings(findings: readonly Diagnosis[], { colors, width, lines }: RenderContext): string {
  const [first] = findings;
  if (!first) return '';
  const { rule, severity, why, todo, intro = todo, backup, commands = [] } = first;
  const paint = colorOf(severity, colors);
  const paragraph = (label: string, text: string): string =>
    wrap(text, width - 7)
      .map((line, i) => `  ${colors.dim((i === 0 ? label : '').padEnd(5))}${line}`)
      .join('\n');
  const title = `${paint(`${marks[severity]} ${severity}`)}  ${colors.dim(rule)}`;
  const body = findings.flatMap(({ what }) => wrap(what, width - 2)).map((line) => `  ${colors.bold(line)}`);
  const step = (label: string, text: string, toRun: readonly Command[]): string[] => [
    paragraph(label, text),
    ...lines(toRun).map((line) => `       ${line}`),
  ];
  const backupStep = backup?.commands
    ? step('do', `${backup.text} Run:`, backup.commands)
    : backup && step('do', backup.text, []);
  const steps = [...(backupStep ?? []), ...step(backup ? 'then' : 'do', intro, commands)];
  return [title, ...body, paragraph('why', why), ...steps].join('\n');
}

function renderSummary(findings: readonly Diagnosis[], colors: Colors): string {
  return findings.length === 0 ? colors.green(formatCounts(findings)) : formatCounts(findings, colors);
}

/** `1 problem and 2 notes.` */
export function formatCounts(findings: readonly Diagnosis[], colors?: Colors): string {
  if (findings.length === 0) return 'No findings.';
  const counts = severities.flatMap((severity) => {
    const number = findings.filter((one) => one.severity === severity).length;
    const summary = count(number, severity);
    return number === 0 ? [] : [colors ? colorOf(severity, colors)(summary) : summary];
  });
  return `${list(counts)}.`;
}

function colorOf(severity: Severity, colors: Colors): (text: string) => string {
  return { problem: colors.red, warning: colors.yellow, note: colors.cyan }[severity];
}
