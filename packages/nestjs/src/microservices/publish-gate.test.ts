import { EventEmitter } from 'node:events';
import { expect, test, vi } from 'vitest';
import { PublishGate } from './publish-gate.ts';

/** A gate that has seen two subscribers receive the message `before`, and whose client has just moved. */
async function gateAfterMove(
  numsub: () => number,
): Promise<{ publish: (message: string) => void; sent: string[] }> {
  const call = async (): Promise<unknown> => ['channel', numsub()];
  const client = Object.assign(new EventEmitter(), { status: 'ready', call });
  const gate = new PublishGate(client);
  const sent: string[] = [];
  const publish = (message: string): void =>
    gate.publish(
      'channel',
      Promise.resolve(2),
      () => sent.push(message),
      () => {},
    );
  publish('before');
  await Promise.resolve();
  client.emit('ready');
  return { publish, sent };
}

test('delays messages, in order, until all subscribers are back', async () => {
  const sentAtEachCheck: number[] = [];
  const { publish, sent } = await gateAfterMove(() => sentAtEachCheck.push(sent.length) - 1);
  publish('first');
  publish('second');
  await vi.waitUntil(() => sent.length === 3, 10_000);
  publish('third');
  expect(sent).toEqual(['before', 'first', 'second', 'third']);
  expect(new Set(sentAtEachCheck)).toEqual(new Set([1]));
});

test.each([
  ['a subscriber never comes back', () => 1],
  [
    'PUBSUB is denied',
    () => {
      throw new Error('NOPERM');
    },
  ],
])('sends the messages anyway if %s', async (_, numsub) => {
  const { publish, sent } = await gateAfterMove(numsub);
  publish('after');
  expect(sent).toEqual(['before']);
  await vi.waitUntil(() => sent.includes('after'), 10_000);
});

test.each([
  ['after a failover', true, ['before', 'raced', 'raced again', 'later']],
  ['without a failover', false, ['before', 'raced', 'later']],
])('a message that reaches no subscriber %s', async (_, hasMoved, expected) => {
  const call = async (): Promise<unknown> => ['channel', 1];
  const client = Object.assign(new EventEmitter(), { status: 'ready', call });
  const gate = new PublishGate(client);
  const sent: string[] = [];
  const publish = (message: string, receivers: number): void =>
    gate.publish(
      'channel',
      Promise.resolve(receivers),
      () => sent.push(message),
      () => sent.push(`${message} again`),
    );
  publish('before', 1);
  await Promise.resolve();
  publish('raced', 0);
  if (hasMoved) client.emit('ready');
  publish('later', 1);
  await vi.waitUntil(() => sent.includes('later'), 10_000);
  expect(sent).toEqual(expected);
});

test('delays no message while no subscriber is known, even if the client is reconnecting', () => {
  const client = Object.assign(new EventEmitter(), { status: 'reconnecting', call: async () => [] });
  const send = vi.fn<() => void>();
  new PublishGate(client).publish('channel', Promise.resolve(0), send, () => {});
  expect(send).toHaveBeenCalledOnce();
});
