import { expect, test, vi } from 'vitest';
import { SwitchmasterError } from '../errors.ts';
import { retryInDoubt } from './retry-in-doubt.ts';

const inDoubt = new SwitchmasterError('IN_DOUBT', 'The connection was lost.');

test.each([
  ['a SwitchmasterError', inDoubt],
  ["a library's error", Object.assign(new Error('The connection was lost.'), { code: 'IN_DOUBT' })],
  ['an error reply', new Error('IN_DOUBT switchmaster: The connection was lost.')],
])('a write is repeated after %s with IN_DOUBT', async (_, error) => {
  const write = vi.fn<() => Promise<string>>().mockRejectedValueOnce(error).mockResolvedValue('OK');
  expect(await retryInDoubt(write)).toBe('OK');
  expect(write).toHaveBeenCalledTimes(2);
});

test.each([
  ['another code', new SwitchmasterError('CLOSED', 'The resolver is closed.')],
  ["a server's error", new Error('NOREPLICAS Not enough good replicas to write.')],
  ['a message that only mentions it', new Error("ERR unknown command 'IN_DOUBT'")],
  ['no error object', undefined],
])('a first attempt that fails with %s is not repeated', async (_, error) => {
  const write = vi.fn<() => Promise<string>>().mockRejectedValue(error);
  await expect(retryInDoubt(write)).rejects.toBe(error);
  expect(write).toHaveBeenCalledOnce();
});

test.each([
  ['IN_DOUBT', inDoubt, 5],
  ['an error reply without the code', new Error('IN_DOUBT switchmaster: The connection was lost.'), 5],
  ['a refusal', new Error('NOREPLICAS Not enough good replicas to write.'), 2],
  ['another code', new SwitchmasterError('TIMED_OUT', 'The command has not run.'), 2],
  ['no error object', 'closed', 2],
])('a write in doubt whose retries fail with %s stays in doubt', async (_, cause, attempts) => {
  const write = vi.fn<() => Promise<string>>().mockRejectedValueOnce(inDoubt).mockRejectedValue(cause);
  await expect(retryInDoubt(write)).rejects.toMatchObject({ code: 'IN_DOUBT', cause });
  expect(write).toHaveBeenCalledTimes(attempts);
});

const wrongType = new Error('WRONGTYPE Operation against a key holding the wrong kind of value');

test('a pipeline in the results of Promise.all() is repeated', async () => {
  const write = vi
    .fn<() => Promise<unknown>>()
    .mockResolvedValueOnce([1, [[wrongType], [inDoubt]]])
    .mockResolvedValue('OK');
  expect(await retryInDoubt(write)).toBe('OK');
});

const circular: unknown[] = [];
circular.push(circular);

test.each<[string, unknown]>([
  ["a server's error", [[wrongType], [null, 'OK']]],
  ['values that look like the error', ['IN_DOUBT', [{ code: 'IN_DOUBT', message: 'IN_DOUBT' }]]],
  ['an aborted transaction', null],
  ['an array that contains itself', circular],
])('a result with %s is returned', async (_, result) => {
  const write = vi.fn<() => Promise<unknown>>().mockResolvedValue(result);
  expect(await retryInDoubt(write)).toBe(result);
  expect(write).toHaveBeenCalledOnce();
});

test('an error whose message is no string is passed on', async () => {
  const error = Object.assign(new Error(), { message: Object.create(null) as string });
  expect(await retryInDoubt(() => Promise.reject(error)).catch((thrown: unknown) => thrown === error)).toBe(
    true,
  );
});
