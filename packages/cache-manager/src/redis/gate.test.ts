import { expect, it } from 'vitest';
import { decide, openGate, type Decision, type Gate, type Situation } from './gate.ts';

const healthy: Situation = {
  gate: openGate,
  isConnected: true,
  silentMs: 0,
  minTimeoutMs: 250,
  timeoutMs: 500,
  isUrgent: false,
  isDeferred: false,
  extendsDeferred: false,
};
const held: Gate = { ...openGate, sends: 'urgent' };

it.each<[Partial<Situation>, Decision]>([
  [{}, 'send'],
  [{ silentMs: 249 }, 'send'],
  [{ silentMs: 250 }, 'wait'],
  [{ silentMs: 500 }, 'fail'],
  [{ isConnected: false }, 'wait'],
  [{ gate: held }, 'wait'],
  [{ gate: held, silentMs: 500 }, 'fail'],
  [{ isDeferred: true }, 'wait'],
  [{ isDeferred: true, silentMs: 500 }, 'fail'],
  [{ isDeferred: true, silentMs: 500, extendsDeferred: true }, 'wait'],
  [{ silentMs: 500, extendsDeferred: true }, 'fail'],
  [{ isUrgent: true, gate: held, silentMs: 500 }, 'send'],
  [{ isUrgent: true, isConnected: false, silentMs: 500 }, 'wait'],
  [{ isUrgent: true, isDeferred: true }, 'wait'],
])('a request in the situation %j: %s', (situation, expected) => {
  expect(decide({ ...healthy, ...situation })).toBe(expected);
});
