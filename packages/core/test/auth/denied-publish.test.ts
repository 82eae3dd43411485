import { once } from 'node:events';
import { startCluster, type Cluster } from '@switchmaster/testing';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { createFailoverStream, createResolver } from '../../src/index.ts';
import { assertNoLeaks, Recorder } from '../support/index.ts';

assertNoLeaks();

let cluster: Cluster;
beforeAll(async () => {
  cluster = await startCluster({ replicas: 1, sentinels: 1, downAfterMs: 60_000 });
});
afterAll(() => cluster.stop());

it.each([
  ['resetchannels', '&__switchmaster__:wait', /Grant `&__switchmaster__:wait` to the ACL user\.$/],
  ['-publish', '+publish', /Grant `\+publish` .* grant `&__switchmaster__:wait` too\.$/],
])('`durable` for a user with `%s` reports once that it needs `%s`', async (rule, right, hint) => {
  const master = await cluster.master();
  await master.command('ACL', 'SETUSER', 'app', 'reset', 'on', '>secret', '~*', '&*', '+@all', rule);
  const node = { username: 'app', password: 'secret' };
  await using resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels, node });
  const { events } = new Recorder(resolver);
  for (const key of ['first', 'second']) {
    const stream = createFailoverStream(resolver, { durable: true });
    stream.write(`*2\r\n$3\r\nDEL\r\n$${key.length}\r\n${key}\r\n`);
    const reply = await once(stream, 'data').finally(() => stream.destroy());
    expect(String(reply)).toBe(':0\r\n');
  }
  expect(events.restricted).toMatchObject([{ server: 'node', command: 'PUBLISH', right }]);
  expect(events.restricted[0]?.message).toMatch(/^Node \S+ denied PUBLISH: a retried or blocking write/);
  expect(events.restricted[0]?.message).toMatch(hint);
});
