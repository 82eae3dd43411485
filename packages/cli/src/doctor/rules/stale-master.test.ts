import { expect, it } from 'vitest';
import { healthySnapshot, info, nodes } from '../../../test/healthy-snapshot.ts';
import { runRules } from '../run-rules.ts';
import { staleMaster } from './stale-master.ts';

/** Whoever becomes a replica drops its own data. */
it.each<[string, Record<string, string>, string]>([
  ['the old master, whose history the new one has', { master_replid: 'aa', db0: 'keys=5' }, ''],
  ['an empty node', { master_replid: 'ff' }, ''],
  [
    'a master of another deployment',
    { master_replid: 'ff', db0: 'keys=5,expires=0' },
    'may its own 5 keys go?',
  ],
])('%s', (_, progress, question) => {
  const change = nodes({
    '10.0.0.1': { info: info('10.0.0.1', { master_replid: 'bb', master_replid2: 'aa' }) },
    '10.0.0.2': { role: 'master', replicates: undefined, info: info('10.0.0.2', progress) },
  });
  const [finding] = runRules(healthySnapshot(change), [staleMaster]);
  expect(finding?.commands).toMatchObject([{ args: ['REPLICAOF', '10.0.0.1', 6379] }]);
  expect(finding?.question ?? '').toContain(question);
  expect(finding?.question === undefined).toBe(question === '');
});
