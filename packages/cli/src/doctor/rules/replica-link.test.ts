import { expect, test } from 'vitest';
import { healthySnapshot, info, nodes, row } from '../../../test/healthy-snapshot.ts';
import { runRules } from '../run-rules.ts';
import { replicaLink } from './replica-link.ts';

const older = { master_link_status: 'down', redis_version: '6.2.14' };
const olderPatch = { master_link_status: 'down', redis_version: '7.0.1' };
const upgrade = /^Upgrade 10.0.0.2:6379 \(6.2.14\) now.*\(7.0.15\)(?!.*masterauth)/;
const commonCauses = /^Check the replica's log.*masterauth/;

// `state` is that of the one replica that the master lists.
test.each([
  { what: 'an older replica during a full sync', advice: upgrade },
  { what: 'an older replica between two attempts', state: 'online', fullSyncs: 2, advice: upgrade },
  { what: 'an older replica that has made no attempt', state: 'online', advice: commonCauses },
  { what: 'an older patch version', first: olderPatch, advice: commonCauses },
  { what: 'one of each', second: olderPatch, advice: /^Upgrade 10.0.0.2:6379 .*10.0.0.3:6379.*masterauth/ },
])('the advice for $what', ({ first = older, second = {}, state = 'wait_bgsave', fullSyncs = 1, advice }) => {
  const snapshot = healthySnapshot(
    nodes({
      '10.0.0.1': { info: info('10.0.0.1', { sync_full: fullSyncs }), replicas: [row({ state })] },
      '10.0.0.2': { info: info('10.0.0.2', first) },
      '10.0.0.3': { info: info('10.0.0.3', second) },
    }),
  );
  expect(runRules(snapshot, [replicaLink])[0]?.todo).toMatch(advice);
});
