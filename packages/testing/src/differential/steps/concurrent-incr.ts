import { outcomeOf } from '../outcome.ts';
import type { ProgramSession } from '../session.ts';
import type { StepKind } from './step.ts';

export interface ConcurrentIncr {
  readonly kind: 'crowd';
  readonly clients: number;
  readonly each: number;
}

/**
 * Several clients increment one counter. No value may be returned twice, and the total must match the
 * acknowledged increments. (`crowd` is the public name of this kind of step.)
 */
export const crowd: StepKind<ConcurrentIncr> = {
  generate: (random) => ({ kind: 'crowd', clients: 2 + random.below(3), each: 3 + random.below(8) }),
  format: ({ clients, each }) => `concurrently({ clients: ${clients}, each: ${each} }, 'INCR', 'counter')`,
  run: async (step, session) => [await outcomeOf(count(step, session))],
  shrink: (step) => [
    ...(step.clients > 1 ? [{ ...step, clients: step.clients - 1 }] : []),
    ...(step.each > 1 ? [{ ...step, each: step.each >> 1 }] : []),
  ],
};

async function count({ clients, each }: ConcurrentIncr, session: ProgramSession): Promise<unknown> {
  const key = session.uniqueKey('counter');
  const extras = Array.from({ length: clients - 1 }, () => session.extraClient());
  const all = [session.client, ...(await Promise.all(extras))];
  const numbers: unknown[] = [];
  let errors = 0;
  const add = async (client: ProgramSession['client']): Promise<void> => {
    for (let i = 0; i < each; i++) {
      const outcome = await outcomeOf(client.command('INCR', key));
      if ('reply' in outcome) numbers.push(outcome.reply);
      else errors++;
      await session.pause();
    }
  };
  await Promise.all(all.map(add));
  const duplicates = numbers.length - new Set(numbers).size;
  const end = Number(await session.client.command('GET', key));
  const [acknowledged, total] = [numbers.length, clients * each];
  for (const extra of all.slice(1)) session.destroyExtra(extra);
  const isValid = duplicates === 0 && end >= acknowledged && end <= acknowledged + errors;
  // The program's own client took part, and may have lost its `WATCH` or its database.
  if (isValid && errors > 0) throw new Error('some increments failed');
  return { duplicates, end: isValid ? 'correct' : `${end}, not ${acknowledged} of ${total}` };
}
