import { literalPattern } from '../quote.ts';
import { type Advice, runAt } from './advice.ts';
import { othersAreUp, writesGoOn } from './outage.ts';
import type { NodeFacts, Survey } from './survey.ts';
import { watching } from './survey.ts';

/** In this time a sentinel learns of the others and of the replicas again. */
const apartMs = 30_000;

/** Has the sentinels forget removed servers. They are reset one by one, since each needs the others meanwhile. */
export function forget(say: string, survey: Survey, ask: string, gone: readonly NodeFacts[] = []): Advice {
  const resets = runAt(watching(survey), ['SENTINEL', 'RESET', literalPattern(survey.name)]);
  return {
    say,
    ask,
    commands: resets.map((command, i) => (i === 0 ? command : { ...command, afterMs: apartMs })),
    needs: [writesGoOn, othersAreUp(gone)],
  };
}
