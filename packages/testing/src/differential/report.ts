import type { DifferentialFailure, DifferentialResult } from './run.ts';
import { formatProgram } from './program.ts';

/** The verdict, with each wrong answer as a small test. */
export function formatReport({ programs, failures, errors }: DifferentialResult): string {
  const counted = [...errors].map(([message, times]) => `  ${times} × ${message}`);
  const summary = `${programs} programs, ${failures.length} with a wrong reply`;
  return [
    summary,
    ...failures.map(formatFailure),
    ...(counted.length > 0 ? ['errors:', ...counted] : []),
  ].join('\n');
}

function formatFailure({ name, program, mismatch, reproductions, stalledMs }: DifferentialFailure): string {
  const lines = formatProgram(program);
  const { at, expected, actual } = mismatch;
  const what = at < program.steps.length ? 'the last answer' : 'what is stored in the end';
  return [
    `${name}${reproductions === undefined ? '' : `, which failed again ${reproductions} of 60 times`}:`,
    ...lines.map((line) => `  ${line}`),
    `  // ${what}: ${formatValue(expected)}`,
    `  // with the fault: ${formatValue(actual)}`,
    `  // this process stood still for ${Math.round(stalledMs)} ms at most`,
  ].join('\n');
}

function formatValue(value: unknown): string {
  const text = JSON.stringify(value);
  return text.length > 600 ? `${text.slice(0, 600)}…` : text;
}
