import { expect, test } from 'vitest';
import { isHarmlessToResend } from './harmless-resends.ts';

function isHarmless(line: string): boolean {
  const [name = '', ...args] = line.split(' ');
  return isHarmlessToResend(name, args);
}

// prettier-ignore
test.each([
  'GET k', 'scan 0', 'PING', 'SELECT 1', 'XREAD STREAMS s 0', 'CLIENT SETNAME a', 'PUBLISH c m', 'SPUBLISH c m',
  'SET k v', 'set nx get', 'SET k v EX 10', 'SETEX k 1 v', 'MSET a 1 b 2', 'EXPIRE k 10',
])('%s is harmless to resend', (line) => {
  expect(isHarmless(line)).toBe(true);
});

// prettier-ignore
test.each([
  'INCR k', 'LPOP k', 'BLPOP k 0', 'DEL k', 'HSET k f v', 'EVALSHA sha 0', 'EXEC', 'JSON.SET k $ 1', 'SHUTDOWN',
  'SET k v NX', 'SET k v PX 10 xx', 'SET k v GET', 'SET k v IFEQ 1', 'SET k v keepttl',
  'EXPIRE k 10 NX', 'EXPIRE k 0', 'CLIENT KILL ID 1',
])('%s is not', (line) => {
  expect(isHarmless(line)).toBe(false);
});
