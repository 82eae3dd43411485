import { EventEmitter } from 'node:events';
import { SwitchmasterError } from '@switchmaster/core';
import { expect, test, vi } from 'vitest';
import type { Client, Library } from '../library.ts';
import type { Call } from './calls.ts';
import { markInFlight, Resender, type ResendOptions } from './resender.ts';

class ErrorReply extends Error {}

const lost = (): Error => new SwitchmasterError('MASTER_UNREACHABLE', 'The connection was lost.');

function createResender(options: Partial<ResendOptions> = {}) {
  const flushAll = vi.fn<(error: Error) => void>();
  const queue = Object.create({ flushWaitingForReply() {}, flushAll }) as object;
  const client = Object.assign(new EventEmitter(), { isOpen: true, isReady: false, _getQueue: () => queue });
  Object.assign(client, { _self: client });
  const library = { ErrorReply } as unknown as Library;
  const defaults = {
    library,
    repeat: true,
    masterTimeoutMs: undefined,
    diagnose: () => undefined,
    onRejected() {},
  };
  const resender = new Resender(client as unknown as Client, { ...defaults, ...options });
  /** Returns the error with which the client rejects its unsent commands. */
  const lose = (): Error => {
    resender.onLoss(lost(), 0);
    return flushAll.mock.lastCall?.[0] as Error;
  };
  return { client, resender, lose };
}

function writeOf(send: () => Promise<unknown>, members: Partial<Call> = {}): Call {
  const call: Call = { send, sideEffect: 'INCR', resume: () => call, ...members };
  return call;
}

test.each([
  ['was in flight', new ErrorReply('LOADING Redis is loading'), true],
  ['was in flight', new SwitchmasterError('TIMED_OUT', 'There is no master.'), true],
  ['was in flight', new ErrorReply('WRONGTYPE'), false],
  ['had some replies', new Error('Timeout'), true],
  ['was never sent', new Error('Timeout'), false],
])(
  'a write that %s, and whose resend fails with "%s", is in doubt: %s',
  async (progress, error, isInDoubt) => {
    const { resender, lose } = createResender();
    const first = progress === 'was in flight' ? markInFlight(lost()) : lose();
    const send = vi.fn<Call['send']>().mockRejectedValueOnce(first).mockRejectedValue(error);
    const write = writeOf(send, { hasReplies: async () => progress === 'had some replies' });
    await expect(resender.run(write)).rejects.toMatchObject(
      isInDoubt ? { code: 'IN_DOUBT', cause: error } : error,
    );
    expect(send).toHaveBeenCalledTimes(2);
  },
);

test('a write is sent once, although its signal aborts later and another connection is lost', async () => {
  const { resender, lose } = createResender();
  const abort = new AbortController();
  const send = vi.fn<Call['send']>().mockResolvedValue(1);
  lose();
  await resender.run(writeOf(send, { signal: abort.signal }));
  abort.abort();
  lose();
  resender.flush();
  expect(send).toHaveBeenCalledOnce();
});

test('a write that `masterTimeoutMs` has rejected is never sent', async () => {
  const { client, resender, lose } = createResender({ masterTimeoutMs: 1 });
  const send = vi.fn<Call['send']>().mockResolvedValue(1);
  lose();
  await expect(resender.run(writeOf(send))).rejects.toMatchObject({ code: 'MASTER_UNREACHABLE' });
  client.isReady = true;
  client.emit('ready');
  expect(send).not.toHaveBeenCalled();
});
