import { createServers } from '@switchmaster/core/internal/cli';
import { startFakeNode } from '@switchmaster/testing';
import { closedPort } from '@switchmaster/test-support/closed-port';
import { describe, expect, test } from 'vitest';
import { queryLink } from '../src/commands/drill/replica-link.ts';
import type { DrillTarget } from '../src/commands/drill/target.ts';
import { longTimeouts } from './doctor-support.ts';

describe.each(['INFO', 'ROLE'])('according to %s', (command) => {
  test.each([
    ['connected', 'up'],
    ['sync', 'down'],
  ] as const)('the link of a replica in the state %s is %s', async (link, expected) => {
    await using replica = await startFakeNode({ role: 'replica' });
    replica.link = link;
    if (command === 'ROLE') replica.reply('info', () => '-NOPERM no permissions\r\n');
    const unreachable = { host: '127.0.0.1', port: closedPort };
    const servers = createServers({ name: 'mymaster', sentinels: [unreachable], ...longTimeouts });
    expect(await queryLink({ servers, master: unreachable } as DrillTarget, replica)).toBe(expected);
  });
});
