import { formatAddress } from '@switchmaster/core';
import Table from 'cli-table3';
import type { Colors, Output } from '../output.ts';
import { wrap } from '../wrap.ts';
import type { Command } from './advice.ts';
import type { Diagnosis } from './examine.ts';
import { headlineOf } from './headline.ts';
import { membersOf, type MemberLine } from './members.ts';
import { severities, type Severity } from './rule.ts';
import type { Survey } from './survey.ts';
import { count, groupBy, list } from './words.ts';

const marks: Readonly<Record<Severity, string>> = { problem: '✗', warning: '!', note: 'i' };

/** How a report is shown. */
export interface Sheet extends Output {
  /** The lines that run these commands. */
  readonly lines: (commands: readonly Command[]) => readonly string[];
}

/** The whole report. During an outage, findings that can wait are only named, so that the worst stays in sight. */
export function renderReport(survey: Survey, findings: readonly Diagnosis[], sheet: Sheet): string {
  const { colors, width, height } = sheet;
  const { text, outage } = headlineOf(survey);
  const paint = outage ? colors.red : colors.bold;
  const shown = outage ? findings.filter((one) => one.severity === 'problem') : findings;
  const later = [...new Set(findings.filter((one) => !shown.includes(one)).map(({ rule }) => rule))];
  const parts = [
    wrap(`${survey.name}: ${text}`, width).map(paint).join('\n'),
    renderMembers(membersOf(survey), colors),
    ...alike(shown).map((group) => renderFindings(group, sheet)),
    ...(later.length > 0 ? [wrap(`For later, when writes go on: ${list(later)}.`, width).join('\n')] : []),
    renderSum(findings, colors),
  ];
  const report = parts.join('\n\n');
  const [worst] = outage ? [outage] : findings;
  const isCutOff = height !== undefined && report.split('\n').length >= height;
  return isCutOff && worst?.severity === 'problem'
    ? `${report}\n${wrap(`First of all: ${worst.what}`, width).map(paint).join('\n')}`
    : report;
}

export function renderMembers(members: readonly MemberLine[], colors: Colors): string {
  const table = new Table({
    style: { head: [], border: [], 'padding-left': 0, 'padding-right': 0 },
    chars: { ...noLines, left: '  ', middle: '   ' },
  });
  for (const { role, address, version, state } of members) {
    const shown = state === 'ok' ? colors.green(state) : colors.red(state);
    table.push([role, formatAddress(address), version ?? '', shown]);
  }
  return table.toString().replaceAll(/ +$/gm, '');
}

/** Merges findings that differ only in the server. */
function alike(findings: readonly Diagnosis[]): Diagnosis[][] {
  return [
    ...groupBy(findings, ({ rule, severity, why, todo }) => [severity, rule, why, todo].join('\n')).values(),
  ];
}

function renderFindings(findings: readonly Diagnosis[], { colors, width, lines }: Sheet): string {
  const [first] = findings;
  if (!first) return '';
  const { rule, severity, why, todo, commands = [] } = first;
  const paint = painter(severity, colors);
  const paragraph = (label: string, text: string): string =>
    wrap(text, width - 7)
      .map((line, i) => `  ${colors.dim((i === 0 ? label : '').padEnd(5))}${line}`)
      .join('\n');
  const title = `${paint(`${marks[severity]} ${severity}`)}  ${colors.dim(rule)}`;
  const body = findings.flatMap(({ what }) => wrap(what, width - 2)).map((line) => `  ${colors.bold(line)}`);
  const said = commands.length === 0 ? todo : (first.say ?? todo);
  const typed = lines(commands).map((line) => `       ${line}`);
  return [title, ...body, paragraph('why', why), paragraph('do', said), ...typed].join('\n');
}

function renderSum(findings: readonly Diagnosis[], colors: Colors): string {
  return findings.length === 0 ? colors.green(sayCounts(findings)) : sayCounts(findings, colors);
}

/** `1 problem and 2 notes.` */
export function sayCounts(findings: readonly Diagnosis[], colors?: Colors): string {
  if (findings.length === 0) return 'Nothing is wrong.';
  const counts = severities.flatMap((severity) => {
    const number = findings.filter((one) => one.severity === severity).length;
    const said = count(number, severity);
    return number === 0 ? [] : [colors ? painter(severity, colors)(said) : said];
  });
  return `${list(counts)}.`;
}

function painter(severity: Severity, colors: Colors): (text: string) => string {
  return { problem: colors.red, warning: colors.yellow, note: colors.cyan }[severity];
}

const noLines = {
  ...{
    top: '',
    'top-mid': '',
    'top-left': '',
    'top-right': '',
    mid: '',
    'mid-mid': '',
    left: '',
    'left-mid': '',
  },
  ...{ bottom: '', 'bottom-mid': '', 'bottom-left': '', 'bottom-right': '', right: '', 'right-mid': '' },
};
