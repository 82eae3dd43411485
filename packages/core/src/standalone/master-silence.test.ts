import type { Socket } from 'node:net';
import { expect, it } from 'vitest';
import { SwitchmasterError, type SwitchmasterErrorCode } from '../errors.ts';
import { MasterSilence } from './master-silence.ts';

it.each<[string, SwitchmasterErrorCode, message: string, bytes: number, expectedMs: number]>([
  ['timeouts', 'TIMED_OUT', 'No reply.', 0, 6000],
  ['refused connections', 'MASTER_UNREACHABLE', 'ECONNREFUSED', 0, 6000],
  ['data for a client', 'TIMED_OUT', 'No reply.', 5, 0],
  ['a rejected password', 'AUTH_REFUSED', 'WRONGPASS', 0, 0],
  ['a full server', 'MASTER_UNREACHABLE', 'ERR max number of clients reached', 0, 0],
])('the silence after %s', (_, code, message, bytes, expectedMs) => {
  const silence = new MasterSilence();
  const socket = { bytesRead: 10 };
  const results = [{ kind: 'unreachable', error: new SwitchmasterError(code, message) } as const, undefined];
  silence.measure(results, [socket as Socket], { askedAt: 1000, failingSince: 0 });
  socket.bytesRead += bytes;
  expect(silence.measure(results, [socket as Socket], { askedAt: 6000, failingSince: 5000 })).toBe(
    expectedMs,
  );
});
