import { startFakeNode } from '@switchmaster/testing';
import { expect, it, onTestFinished } from 'vitest';
import { NodeMonitor, type PollResult } from '../src/nodes/node-monitor.ts';
import { parseServerOptions } from '../src/options/server.ts';
import { endpointAt } from '../src/wire/dial.ts';
import { addressOnly } from './support.ts';

it('a node that is promoted between INFO and ROLE is reported with its new replication ID', async () => {
  await using node = await startFakeNode({ role: 'replica' });
  node.reply('info', ([, section]) => {
    if (section !== 'replication') return '$0\r\n\r\n';
    const [role, id] = node.role === 'master' ? ['master', 'new'] : ['slave', 'old'];
    const info = `role:${role}\r\nmaster_replid:${id}\r\nmaster_repl_offset:7\r\n`;
    node.role = 'master';
    return `$${info.length}\r\n${info}\r\n`;
  });
  const timeouts = { connectTimeoutMs: 20_000, commandTimeoutMs: 20_000, credentialsTimeoutMs: 20_000 };
  const options = { ...timeouts, mapAddress: addressOnly };
  const endpoint = endpointAt(addressOnly(node), 'node', parseServerOptions('node', undefined), options);
  const { role } = await new Promise<PollResult>((resolve) => {
    const monitor = new NodeMonitor(
      endpoint,
      { rate: 'idle', info: 'offsets', idleMs: 60_000 },
      resolve,
      () => {},
    );
    onTestFinished(() => monitor.close());
  });
  expect(role).toMatchObject({ kind: 'master', history: { id: 'new', offset: 7 } });
});
