import type { Schedule } from '../programs/scenario.ts';
import type { Explorer, Result } from './explorer.ts';

function replayCommand({ client, program, options, faults, gaps }: Schedule): string {
  return `pnpm explore --replay '${JSON.stringify({ client, program, faults, gaps, options })}'`;
}

export function describe({ schedule, verdict }: Result): string {
  if (!verdict) return 'No rule is broken.';
  const detail = verdict.detail === undefined ? '' : `\n  ${verdict.detail}`;
  return `FINDING ${schedule.client}: ${verdict.rule}${detail}\n  ${replayCommand(schedule)}`;
}

/** Runs a schedule again, and prints its steps and its verdict. */
export async function printSteps(explorer: Explorer, schedule: Schedule): Promise<Result> {
  const result = await explorer.replay(schedule, (line) => console.log(line));
  console.log(describe(result));
  return result;
}
