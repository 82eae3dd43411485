import { expect, test } from 'vitest';
import { waitResultOf, type SentWait } from '../../src/engine/wait-result.ts';

const withPublish = { isSharded: false };
const inHandover = { isHandover: true };

test.each<[sent: Partial<SentWait>, noOp: string | undefined, wait: string, result: string]>([
  [{}, undefined, ':2', 'confirmed'],
  [{}, ':0', ':3', 'confirmed'],
  [{}, undefined, ':1', 'unconfirmed'],
  [{}, undefined, '-UNBLOCKED', 'failed'],
  [{}, '-OOM', ':2', 'failed'],
  [{}, undefined, '-NOPERM', 'denied wait'],
  [{}, '-ERR unknown command', ':2', 'denied spublish'],
  [{}, '-NOPERM', '-NOPERM', 'denied spublish wait'],
  [withPublish, '-NOPERM', ':2', 'failed'],
  [inHandover, '-NOPERM', ':2', 'denied spublish'],
  [{ ...inHandover, ...withPublish }, '-NOPERM', ':2', 'confirmed'],
  [{ ...inHandover, ...withPublish }, '-NOPERM', '-UNBLOCKED', 'failed'],
  [{ ...inHandover, ...withPublish }, '-OOM', ':2', 'failed'],
])('WAIT 2 with %o, and the replies %s and %s: %s', (sent, noOp, wait, expected) => {
  const result = waitResultOf({ replicas: 2, isSharded: true, isHandover: false, ...sent }, noOp, wait);
  expect(Object.values(result).flat().join(' ')).toBe(expected);
});
