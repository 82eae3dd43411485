import { expect, it } from 'vitest';
import { aNode, healthySnapshot, info } from '../../test/healthy-snapshot.ts';
import { backupOf } from './backup.ts';

it.each([
  ['::1', 'backup----1--6379-20300101T000000Z.rdb'],
  ['../a b', 'backup-..-a-b-6379-20300101T000000Z.rdb'],
])('the file for the host %s is in the working directory', (host, file) => {
  expect(backupOf(aNode(host), healthySnapshot()).commands?.[0]?.args).toEqual(['--rdb', file]);
});

it('a replica without a link gets BGSAVE, because it rejects redis-cli --rdb', () => {
  const replica = aNode('10.0.0.2', { info: info('10.0.0.2', { master_link_status: 'down' }) });
  expect(backupOf(replica, healthySnapshot())).toEqual({ text: expect.stringContaining('BGSAVE') as string });
});

it("a replica's backup is in time while it has the same replication ID", () => {
  const replica = aNode('10.0.0.2', { info: info('10.0.0.2', { master_replid: 'abc' }) });
  expect(backupOf(replica, healthySnapshot())).toMatchObject({
    text: expect.stringContaining('INFO replication still shows "master_replid:abc"') as string,
    commands: [{}, { args: ['INFO', 'replication'] }],
  });
});
