import type { Finding, TwinVerdict } from './play.ts';
import { linesOf } from './program.ts';

/** The verdict, with each wrong answer as a small test. */
export function reportOf({ programs, findings, errors }: TwinVerdict): string {
  const counted = [...errors].map(([message, times]) => `  ${times} × ${message}`);
  const summary = `${programs} programs, ${findings.length} with a wrong answer`;
  return [
    summary,
    ...findings.map(describeFinding),
    ...(counted.length > 0 ? ['errors:', ...counted] : []),
  ].join('\n');
}

function describeFinding({ name, program, complaint, repeats, stoodStillMs }: Finding): string {
  const lines = linesOf(program);
  const { at, expected, got } = complaint;
  const what = at < program.steps.length ? 'the last answer' : 'what is stored in the end';
  return [
    `${name}${repeats === undefined ? '' : `, which failed again ${repeats} of 60 times`}:`,
    ...lines.map((line) => `  ${line}`),
    `  // ${what}: ${shown(expected)}`,
    `  // with the fault: ${shown(got)}`,
    `  // this process stood still for ${Math.round(stoodStillMs)} ms at most`,
  ].join('\n');
}

function shown(value: unknown): string {
  const text = JSON.stringify(value);
  return text.length > 600 ? `${text.slice(0, 600)}…` : text;
}
