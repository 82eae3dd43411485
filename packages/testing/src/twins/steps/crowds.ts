import { outcomeOf } from '../outcome.ts';
import type { Session } from '../session.ts';
import type { Family } from './step.ts';

export interface Crowd {
  readonly kind: 'crowd';
  readonly clients: number;
  readonly each: number;
}

/** Several clients count on one counter. No number is given twice, and it ends at what was acknowledged. */
export const crowd: Family<Crowd> = {
  make: (random) => ({ kind: 'crowd', clients: 2 + random.below(3), each: 3 + random.below(8) }),
  code: ({ clients, each }) => `crowd({ clients: ${clients}, each: ${each} }, 'INCR', 'counter')`,
  play: async (step, session) => [await outcomeOf(count(step, session))],
  smaller: (step) => [
    ...(step.clients > 1 ? [{ ...step, clients: step.clients - 1 }] : []),
    ...(step.each > 1 ? [{ ...step, each: step.each >> 1 }] : []),
  ],
};

async function count({ clients, each }: Crowd, session: Session): Promise<unknown> {
  const key = session.fresh('counter');
  const guests = Array.from({ length: clients - 1 }, () => session.guest());
  const all = [session.client, ...(await Promise.all(guests))];
  const numbers: unknown[] = [];
  let errors = 0;
  const add = async (client: Session['client']): Promise<void> => {
    for (let i = 0; i < each; i++) {
      const outcome = await outcomeOf(client.command('INCR', key));
      if ('answer' in outcome) numbers.push(outcome.answer);
      else errors++;
      await session.pause();
    }
  };
  await Promise.all(all.map(add));
  const twice = numbers.length - new Set(numbers).size;
  const end = Number(await session.client.command('GET', key));
  const [acknowledged, given] = [numbers.length, clients * each];
  for (const guest of all.slice(1)) session.dismiss(guest);
  const isRight = twice === 0 && end >= acknowledged && end <= acknowledged + errors;
  // The program's own client is in the crowd, and may have lost its `WATCH` or its database.
  if (isRight && errors > 0) throw new Error('some of the crowd got an error');
  return { twice, end: isRight ? 'as it should be' : `${end}, not ${acknowledged} of ${given}` };
}
