import { expect, test } from 'vitest';
import { healthySnapshot, info, nodes, row } from '../../../test/healthy-snapshot.ts';
import { runRules } from '../run-rules.ts';
import { replicaLink } from './replica-link.ts';

const down = { master_link_status: 'down' };
const older = { ...down, redis_version: '6.2.14' };
const loading = { ...down, master_sync_in_progress: 1 };

const hints = {
  running: /A full synchronization of \S+ is running/,
  password: /masterauth/,
  version: /10.0.0.2:6379 \(6.2.14\) may be unable to read the snapshot of the master \(7.0.15\)/,
};

// `syncing` is the replica that the master lists as waiting for its snapshot.
test.each([
  { what: 'a link that is down', first: down, expected: ['warning password'] },
  { what: 'an older replica', first: older, expected: ['warning password version'] },
  {
    what: 'an older patch version',
    first: { ...down, redis_version: '7.0.1' },
    expected: ['warning password'],
  },
  { what: 'a replica that receives the snapshot', first: loading, expected: ['warning running'] },
  { what: 'a replica that waits for it', first: down, syncing: '10.0.0.2', expected: ['warning running'] },
  {
    what: 'an older replica that waits for it',
    first: older,
    syncing: '10.0.0.2',
    expected: ['warning running version'],
  },
  {
    what: 'one of each',
    first: older,
    second: down,
    syncing: '10.0.0.3',
    expected: ['problem password version', 'problem running'],
  },
])('the advice for $what', ({ first, second = {}, syncing, expected }) => {
  const replicas = syncing ? [row({ ip: syncing, port: 6379, state: 'wait_bgsave' })] : [];
  const snapshot = healthySnapshot(
    nodes({
      '10.0.0.1': { replicas },
      '10.0.0.2': { info: info('10.0.0.2', first) },
      '10.0.0.3': { info: info('10.0.0.3', second) },
    }),
  );
  const found = runRules(snapshot, [replicaLink]).map(({ severity, what, todo }) => {
    const names = Object.entries(hints).flatMap(([name, text]) => (text.test(`${what} ${todo}`) ? name : []));
    return [severity, ...names].join(' ');
  });
  expect(found).toEqual(expected);
});
