import { startFakeNode, until, type FakeNode } from '@switchmaster/testing';
import { expect, it, onTestFinished } from 'vitest';
import { now } from '../../src/clock.ts';
import { NodeMonitor, type PollResult } from '../../src/nodes/node-monitor.ts';
import { parseServerOptions } from '../../src/options/server.ts';
import { endpointAt } from '../../src/wire/dial.ts';
import { addressOnly } from '../support/index.ts';

function startMonitor(node: FakeNode, report: (result: PollResult) => void): NodeMonitor {
  const timeouts = { connectTimeoutMs: 20_000, commandTimeoutMs: 20_000, credentialsTimeoutMs: 20_000 };
  const options = { ...timeouts, mapAddress: addressOnly };
  const endpoint = endpointAt(addressOnly(node), 'node', parseServerOptions('node', undefined), options);
  const monitor = new NodeMonitor(
    () => endpoint,
    { rate: 'idle', info: 'offsets', idleMs: 600_000 },
    report,
    () => {},
  );
  onTestFinished(() => monitor.close());
  return monitor;
}

function firstPoll(node: FakeNode): Promise<PollResult> {
  return new Promise((resolve) => void startMonitor(node, resolve));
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

it('pollNow() during a poll starts another one, without waiting for the interval', async () => {
  await using node = await startFakeNode({ role: 'replica' });
  node.hang('role');
  const results: PollResult[] = [];
  const monitor = startMonitor(node, (result) => results.push(result));
  await until(() => node.received.some(({ text }) => text === 'ROLE'));
  const wantedAt = now();
  monitor.pollNow();
  node.resume();
  await until(() => results.length > 1);
  expect(results.map(({ askedAt }) => askedAt >= wantedAt)).toEqual([false, true]);
});
