import { expect, test } from 'vitest';
import { eventually, until } from './eventually.ts';

test('eventually() retries until the check does not throw, and returns its result', async () => {
  let calls = 0;
  const check = (): number => {
    calls += 1;
    if (calls < 3) throw new Error('too early');
    return calls;
  };
  expect(await eventually(check, { intervalMs: 1 })).toBe(3);
});

test('eventually() accepts undefined, and retries on false', async () => {
  await eventually(() => {});
  let calls = 0;
  await eventually(() => ++calls === 3, { intervalMs: 1 });
  expect(calls).toBe(3);
});

test('until() waits for a truthy value', async () => {
  const values = [undefined, null, '', 0, 'there'];
  expect(await until(() => values.shift(), { intervalMs: 1 })).toBe('there');
});

test('retries a check that rejects', async () => {
  const results = [Promise.reject(new Error('no')), Promise.resolve('yes')];
  expect(await until(() => results.shift(), { intervalMs: 1 })).toBe('yes');
});

test('the timeout error contains the last failure', async () => {
  const cause = new Error('still down');
  const check = (): never => {
    throw cause;
  };
  const error = await eventually(check, { timeoutMs: 5, intervalMs: 1, what: 'the server' }).catch(
    (e: unknown) => e,
  );
  expect(error).toMatchObject({ message: 'Waited 5 ms for the server. Last failure: still down', cause });
  await expect(until(() => undefined, { timeoutMs: 5, intervalMs: 1 })).rejects.toThrow(
    'the check returned undefined',
  );
});
