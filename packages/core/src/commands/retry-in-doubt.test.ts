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
