import { startFakeNode, until, type FakeNode } from '@switchmaster/testing';
import { expect, it, onTestFinished } from 'vitest';
import { NodeMonitor, type PollResult } from '../src/nodes/node-monitor.ts';
import { parseServerOptions } from '../src/options/server.ts';
import { endpointAt } from '../src/wire/dial.ts';
import { addressOnly } from './support.ts';

function firstPoll(node: FakeNode): Promise<PollResult> {
  const timeouts = { connectTimeoutMs: 20_000, commandTimeoutMs: 20_000, credentialsTimeoutMs: 20_000 };
  const options = { ...timeouts, mapAddress: addressOnly };
  const endpoint = endpointAt(addressOnly(node), 'node', parseServerOptions('node', undefined), options);
  return new Promise<PollResult>((resolve) => {
    const monitor = new NodeMonitor(
      endpoint,
      { rate: 'idle', info: 'offsets', idleMs: 60_000 },
      resolve,
      () => {},
    );
    onTestFinished(() => monitor.close());
  });
}

it('a node that is promoted between INFO and ROLE is reported with its new replication ID', async () => {
  await using node = await startFakeNode({ role: 'replica' });
  node.reply('info', ([, section]) => {
    if (section !== 'replication') return '$0\r\n\r\n';
    const [role, id] = node.role === 'master' ? ['master', 'new'] : ['slave', 'old'];
    const info = `role:${role}\r\nmaster_replid:${id}\r\nmaster_repl_offset:7\r\n`;
    node.role = 'master';
    return `$${info.length}\r\n${info}\r\n`;
  });
  const { role } = await firstPoll(node);
  expect(role).toMatchObject({ kind: 'master', history: { id: 'new', offset: 7 } });
});

it('a node whose promotion closes a new connection is not reported as unreachable', async () => {
  await using node = await startFakeNode({ role: 'replica' });
  node.hang('role');
  const poll = firstPoll(node);
  await until(() => node.received.some(({ text }) => text === 'ROLE'));
  node.role = 'master';
  node.dropConnections();
  node.resume();
  expect((await poll).role.kind).toBe('master');
});
