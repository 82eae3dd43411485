import { eventually } from '../../eventually.ts';
import { outcomeOf } from '../outcome.ts';
import type { Session } from '../session.ts';
import type { Family } from './step.ts';

export interface Messages {
  readonly kind: 'messages';
  readonly count: number;
}

/** A subscriber. Messages may be missed in a failover. None comes twice or out of order, and later ones come. */
export const messages: Family<Messages> = {
  needs: 'subscribe',
  make: (random) => ({ kind: 'messages', count: 1 + random.below(8) }),
  code: ({ count }) => `messages({ count: ${count} })`,
  play: async (step, session) => [await outcomeOf(listen(step, session))],
  smaller: (step) => (step.count > 1 ? [{ ...step, count: step.count >> 1 }] : []),
};

async function listen({ count }: Messages, session: Session): Promise<unknown> {
  const channel = session.fresh('channel');
  const subscriber = await session.guest();
  const heard: number[] = [];
  await subscriber.subscribe?.(channel, (message) => heard.push(Number(message)));
  let sent = 0;
  let failed = 0;
  const publish = async (): Promise<void> => {
    const outcome = await outcomeOf(session.client.command('PUBLISH', channel, String(sent++)));
    if ('error' in outcome) failed++;
  };
  for (let i = 0; i < count; i++) {
    await publish();
    await session.pause();
  }
  const again = async (): Promise<boolean> => {
    const before = heard.length;
    await publish();
    await new Promise((resolve) => setTimeout(resolve, 5));
    return heard.length > before;
  };
  const goesOn = await eventually(again, { timeoutMs: 10_000 }).then(
    () => true,
    () => false,
  );
  session.dismiss(subscriber);
  const isInOrder = heard.every((number, i) => i === 0 || number > (heard[i - 1] ?? 0));
  // The program's own client got the error, and may have lost its `WATCH` or its database.
  if (isInOrder && goesOn && failed > 0) throw new Error('some messages could not be sent');
  return { isInOrder, goesOn };
}
