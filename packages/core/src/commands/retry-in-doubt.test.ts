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
  ['IN_DOUBT', inDoubt, 5],
  ['another code', new SwitchmasterError('CLOSED', 'The resolver is closed.'), 1],
  ["a server's error", new Error('NOREPLICAS Not enough good replicas to write.'), 1],
  ['a message that only mentions it', new Error("ERR unknown command 'IN_DOUBT'"), 1],
  ['no error object', undefined, 1],
])('a write that keeps failing with %s is rejected', async (_, error, attempts) => {
  const write = vi.fn<() => Promise<string>>().mockRejectedValue(error);
  await expect(retryInDoubt(write)).rejects.toBe(error);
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
