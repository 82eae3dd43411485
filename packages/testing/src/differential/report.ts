import type { DifferentialFailure, DifferentialResult } from './run.ts';
import { formatProgram } from './program.ts';

/** Formats a result as text, with each failing program as a short test. */
export function formatReport({ programs, failures, errors }: DifferentialResult): string {
  const counted = [...errors].map(([message, times]) => `  ${times} × ${message}`);
  const summary = `${programs} programs, ${failures.length} with a wrong reply`;
  return [
    summary,
    ...failures.map(formatFailure),
    ...(counted.length > 0 ? ['errors:', ...counted] : []),
  ].join('\n');
}

function formatFailure(failure: DifferentialFailure): string {
  const { name, program, mismatch, reproductions, stalledMs, failovers = 1 } = failure;
  const lines = formatProgram(program);
  const { at, expected, actual } = mismatch;
  const what = at < program.steps.length ? 'the last reply' : 'the stored data at the end';
  return [
    `${name}${reproductions === undefined ? '' : `, which also failed in ${reproductions} of 60 reruns`}:`,
    ...lines.map((line) => `  ${line}`),
    `  // ${what}: ${formatValue(expected)}`,
    `  // with the fault: ${formatValue(actual)}`,
    `  // longest event-loop stall: ${Math.round(stalledMs)} ms`,
    ...(failovers > 1 ? formatRepeatedFailover(failovers) : []),
  ].join('\n');
}

function formatRepeatedFailover(failovers: number): string[] {
  return [
    `  // broken assumption: "Nothing else changes the master". The sentinels ran ${failovers} failovers,`,
    '  // so writes may be lost, or the stored data may have been read from a former master.',
  ];
}

function formatValue(value: unknown): string {
  const text = JSON.stringify(value);
  return text.length > 600 ? `${text.slice(0, 600)}…` : text;
}
