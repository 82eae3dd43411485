import { expect, test } from 'vitest';
import { aNode, aSentinel, healthySnapshot, replicaRow, row } from '../../test/healthy-snapshot.ts';
import { falseAlarm } from './rules/false-alarm.ts';
import { sentinelPeers } from './rules/sentinel-peers.ts';

test.each([
  [true, 'not in the list', true],
  [false, 'not in the list', false],
  [true, undefined, false],
])(
  'if verifiesHostnames is %s and the mismatch is %j, blaming the names is %s',
  (verifiesHostnames, mismatch, isBlamed) => {
    const certificate = { validUntil: Infinity, mismatch };
    const peers = aSentinel(1).peers.map((peer) =>
      row({ ...Object.fromEntries(peer), flags: 's_down,sentinel' }),
    );
    const replicas = [replicaRow('10.0.0.2', { flags: 's_down,slave' })];
    const snapshot = healthySnapshot({
      sentinels: [aSentinel(1, { verifiesHostnames, replicas, peers }), aSentinel(2, { certificate })],
      nodes: [aNode('10.0.0.1'), aNode('10.0.0.2', { certificate })],
    });
    for (const rule of [falseAlarm, sentinelPeers]) {
      const todo = JSON.stringify(rule.check(snapshot)[0]?.todo);
      expect(/tls-expected-peer-name.*tls-verify-hostnames/.test(todo)).toBe(isBlamed);
      expect(todo).toContain('firewalls');
    }
  },
);
