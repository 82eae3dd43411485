import { expect, it } from 'vitest';
import {
  aNode,
  healthySnapshot,
  info,
  masterRow,
  nodes,
  sentinels,
  settings,
} from '../../../test/healthy-snapshot.ts';
import { planFixes } from '../../temporary-settings/fixes.ts';
import { runRules } from '../run-rules.ts';
import { staleMaster } from './stale-master.ts';

/** A demoted node discards its data, so the advice asks first if that data may be unrelated. */
it.each<[string, Record<string, string>, string]>([
  ['an old master that shares its history with the new one', { master_replid: 'aa', db0: 'keys=5' }, ''],
  ['an empty node', { master_replid: 'ff' }, ''],
  [
    'a master of another deployment',
    { master_replid: 'ff', db0: 'keys=5,expires=0' },
    'may its 5 keys be deleted?',
  ],
])('%s', (_, fields, question) => {
  const change = nodes({
    '10.0.0.1': { info: info('10.0.0.1', { master_replid: 'bb', master_replid2: 'aa' }) },
    '10.0.0.2': { role: 'master', replicates: undefined, info: info('10.0.0.2', fields) },
  });
  const [finding] = runRules(healthySnapshot(change), [staleMaster]);
  expect(finding?.commands).toMatchObject([{ args: ['REPLICAOF', '10.0.0.1', 6379] }]);
  expect(finding?.question ?? '').toContain(question);
  expect(finding?.question === undefined).toBe(question === '');
});

it.each<[string, Record<string, string>, string, boolean]>([
  ['has keys', { db0: 'keys=5' }, 'master', true],
  ['has keys, and the failover has not ended', { db0: 'keys=5' }, 'master,failover_in_progress', true],
  ['is empty', {}, 'master', false],
])('a second master is backed up first only if it has data: it %s', (_, fields, flags, hasBackup) => {
  const second = { role: 'master', replicates: undefined, info: info('10.0.0.2', fields) } as const;
  const snapshot = healthySnapshot({ ...nodes({ '10.0.0.2': second }), ...settings({ flags }) });
  const backup =
    /^Back it up now.* redis-cli --rdb backup-10.0.0.2-6379-20300101T000000Z.rdb at 10.0.0.2:6379, then ROLE/;
  expect(backup.test(runRules(snapshot, [staleMaster])[0]?.todo ?? '')).toBe(hasBackup);
});

it('never makes the master a replica of its own second address', () => {
  const sameProcess = {
    role: 'master',
    replicates: undefined,
    info: info('10.0.0.1', { run_id: 'aa' }),
  } as const;
  const snapshot = healthySnapshot({
    ...nodes({ '10.0.0.1': sameProcess, '10.0.0.2': sameProcess }),
    unmonitored: [aNode('10.0.0.9', sameProcess)],
  });
  const found = runRules(snapshot);
  expect(found).toMatchObject([{ rule: 'stale-master', severity: 'problem', about: ['10.0.0.2:6379'] }]);
  expect(found[0]?.todo).not.toContain('REPLICAOF');
  expect(planFixes(snapshot)).toEqual([]);
});

it('does not demote the new master when most sentinels return with an old config epoch', () => {
  const snapshot = healthySnapshot({
    ...nodes({ '10.0.0.2': { role: 'master', replicates: undefined } }),
    ...sentinels({
      1: { masterAddress: { host: '10.0.0.2', port: 6379 }, master: masterRow({ 'config-epoch': 4 }) },
    }),
  });
  const found = runRules(snapshot);
  expect(found.find(({ rule }) => rule === 'stale-master')?.about).toEqual(['10.0.0.1:6379']);
  expect(found.filter(({ todo }) => todo.includes('REPLICAOF'))).toEqual([]);
});
