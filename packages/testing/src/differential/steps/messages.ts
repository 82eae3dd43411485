import { eventually } from '../../eventually.ts';
import { outcomeOf } from '../outcome.ts';
import type { ProgramSession } from '../session.ts';
import type { StepKind } from './step.ts';

export interface Messages {
  readonly kind: 'messages';
  readonly count: number;
}

/** Pub/Sub. A failover may drop messages, but none arrives twice or out of order, and delivery resumes. */
export const messages: StepKind<Messages> = {
  needs: 'subscribe',
  generate: (random) => ({ kind: 'messages', count: 1 + random.below(8) }),
  format: ({ count }) => `messages({ count: ${count} })`,
  run: async (step, session) => [await outcomeOf(listen(step, session))],
  shrink: (step) => (step.count > 1 ? [{ ...step, count: step.count >> 1 }] : []),
};

async function listen({ count }: Messages, session: ProgramSession): Promise<unknown> {
  const channel = session.uniqueKey('channel');
  const subscriber = await session.extraClient();
  const received: number[] = [];
  await subscriber.subscribe?.(channel, (message) => received.push(Number(message)));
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
  const receivesMore = async (): Promise<boolean> => {
    const before = received.length;
    await publish();
    await new Promise((resolve) => setTimeout(resolve, 5));
    return received.length > before;
  };
  const stillReceives = await eventually(receivesMore, { timeoutMs: 10_000 }).then(
    () => true,
    () => false,
  );
  session.destroyExtra(subscriber);
  const isInOrder = received.every((number, i) => i === 0 || number > (received[i - 1] ?? 0));
  // The program's own client got the error, and may have lost its `WATCH` or its database.
  if (isInOrder && stillReceives && failed > 0)
    throw new Error(`${failed} of the messages could not be published`);
  return { isInOrder, stillReceives };
}
