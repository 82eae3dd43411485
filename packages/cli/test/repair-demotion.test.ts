import type { NodeAddress } from '@switchmaster/core';
import { createServers } from '@switchmaster/core/internal/cli';
import { startCluster, startFakeNode } from '@switchmaster/testing';
import { expect, it } from 'vitest';
import { applyFix } from '../src/commands/repair/apply.ts';
import { assertNoLeaks, longTimeouts } from './doctor-support.ts';

assertNoLeaks();

async function demote(at: NodeAddress, master: NodeAddress): Promise<void> {
  const servers = createServers({ name: 'mymaster', sentinels: [at], ...longTimeouts });
  await applyFix(servers, 'mymaster', { kind: 'demote', at, master });
}

it('demotes a second master that is above maxmemory', async () => {
  await using cluster = await startCluster({ replicas: 1, sentinels: 1, downAfterMs: 30_000 });
  const [master, second] = cluster.nodes;
  if (!master || !second) throw new Error('Expected two nodes.');
  await second.command('REPLICAOF', 'NO', 'ONE');
  await second.command('CONFIG', 'SET', 'maxmemory', 1);
  await demote(second, master);
  expect(await second.role()).not.toBe('master');
});

it.each([
  [['+OK'], 'done', 'REPLICAOF REWRITE'],
  [['-NOPERM'], 'NOPERM', 'REPLICAOF'],
  [['-OOM', '+OK'], 'done', 'REPLICAOF PAUSE REPLICAOF UNPAUSE REWRITE'],
  [['-OOM', '-NOPERM'], 'NOPERM', 'REPLICAOF PAUSE REPLICAOF UNPAUSE'],
])('pauses writes only for a retry after OOM: %j', async (replies, result, commands) => {
  await using node = await startFakeNode();
  for (const command of ['multi', 'exec', 'client kill', 'client pause']) node.reply(command, '+OK\r\n');
  node.reply('client unpause', '-ERR not fatal\r\n');
  node.reply('replicaof', () => `${replies.shift()} reply\r\n`);
  expect(await demote(node, node).then(() => 'done', String)).toContain(result);
  const sent = node.received.flatMap(({ text }) => text.match(/REPLICAOF|\w*PAUSE|REWRITE/g) ?? []);
  expect(sent.join(' ')).toBe(commands);
});

it('reports the OOM if the server cannot pause writes', async () => {
  await using node = await startFakeNode();
  node.reply('multi', '+OK\r\n');
  node.reply('replicaof', '-OOM command not allowed\r\n');
  node.reply('client pause', '-ERR syntax error\r\n');
  await expect(demote(node, node)).rejects.toThrow('OOM');
});
