import { formatAddress } from '@switchmaster/core';
import { createServers } from '@switchmaster/core/internal/cli';
import { eventually, startFakeNode, startFakeSentinel } from '@switchmaster/testing';
import { describe, expect, it } from 'vitest';
import { defaultLimits, SwitchoverContext } from '../src/commands/switchover/context.ts';
import { demote } from '../src/commands/switchover/demotion.ts';
import { describeFullSync } from '../src/commands/switchover/full-sync.ts';
import { requestFailover } from '../src/commands/switchover/leader.ts';
import { restoreSettings } from '../src/commands/switchover/overrides.ts';
import { abortFailover, awaitPromotion, rollback } from '../src/commands/switchover/promotion.ts';
import { assertNoRestart } from '../src/commands/switchover/restart.ts';
import { assertHasEveryWrite } from '../src/commands/switchover/unplanned-promotion.ts';
import { assertNoLeaks, longTimeouts } from './doctor-support.ts';

assertNoLeaks();

const denied = '-NOPERM no permissions\r\n';

function infoReply(fields: Readonly<Record<string, string | number>>): string {
  const text = Object.entries(fields)
    .map(([field, value]) => `${field}:${value}\r\n`)
    .join('');
  return `$${text.length}\r\n${text}\r\n`;
}

async function startFakes({ promotionCheckMs = 20_000 } = {}) {
  const master = await startFakeNode();
  const candidate = await startFakeNode({ role: 'replica', master });
  const other = await startFakeNode({ role: 'replica', master });
  const leader = await startFakeSentinel({ master });
  const peer = await startFakeSentinel({ master });
  for (const command of ['multi', 'replicaof', 'exec']) master.reply(command, '+OK\r\n');
  leader.reply('sentinel reset', ':1\r\n');
  const deployment = {
    name: 'mymaster',
    sentinels: [leader, peer].map(({ host, port }) => ({ host, port })),
  };
  const plan = {
    ...{ ...deployment, master, candidate, preferences: [], withoutConfigFile: [] },
    ...{ downAfterOverride: undefined, downAfterMs: 20_000 },
  };
  const limits = { ...defaultLimits, maxPauseMs: 5000, promotionCheckMs };
  const context = new SwitchoverContext(createServers({ ...deployment, ...longTimeouts }), plan, limits);
  const all = [leader, peer, other, candidate, master];
  return {
    ...{ master, candidate, other, leader, peer, context },
    wasSent: (command: string) =>
      all.some(({ received }) => received.some(({ text }) => text.startsWith(command))),
    /** Starts a failover, in which the leader has selected a replica, but still reports the old master. */
    async failOver({ host, port } = candidate) {
      await requestFailover(context.leader, context);
      leader.group('mymaster').fields = { flags: 'master,failover_in_progress' };
      leader.replicas = [{ host, port, fields: { flags: 'slave,promoted' } }];
    },
    async [Symbol.asyncDispose]() {
      context[Symbol.dispose]();
      for (const one of all) await one.close();
    },
  };
}

describe("the abort of a switchover's own failover", () => {
  it('continues with another node whose promotion the leader has not reported yet', async () => {
    await using fakes = await startFakes();
    fakes.context.progress.runId = 'candidate';
    await fakes.failOver(fakes.other);
    fakes.other.promote();
    expect(await abortFailover(fakes.context)).toMatchObject({ outcome: 'promoted' });
    expect(fakes.context.candidate.label).toBe(formatAddress(fakes.other));
    expect(fakes.wasSent('SENTINEL RESET')).toBe(false);
    expect(await assertNoRestart(fakes.context)).toBe(true);
  });

  it('resets the leader if the selected node is still a replica', async () => {
    await using fakes = await startFakes();
    await fakes.failOver(fakes.other);
    expect(await abortFailover(fakes.context)).toMatch('no failover is in progress');
    expect(fakes.wasSent('SENTINEL RESET')).toBe(true);
  });

  it('resets the leader if the promotion was not announced in time', async () => {
    await using fakes = await startFakes();
    await fakes.failOver();
    fakes.candidate.promote();
    fakes.context.progress.promotedAt = performance.now();
    expect(await abortFailover(fakes.context)).toMatch('no failover is in progress');
    expect(fakes.wasSent('SENTINEL RESET')).toBe(true);
  });

  it('says that undoing the promotion discards writes', async () => {
    await using fakes = await startFakes();
    fakes.candidate.reply('replicaof', '+OK\r\n');
    expect(await rollback(fakes.context)).toContain('discards any writes');
  });

  it('fails if the leader cannot be queried, unless another sentinel reports a promotion', async () => {
    await using fakes = await startFakes();
    await fakes.failOver();
    fakes.leader.reply('sentinel', denied);
    await expect(abortFailover(fakes.context)).rejects.toThrow(
      /can still complete and discard writes.*NOPERM/,
    );
    fakes.peer.switchMaster(fakes.other);
    expect(await abortFailover(fakes.context)).toMatchObject({ outcome: 'promoted' });
  });
});

describe('a switchover that has started no failover', () => {
  it('is rolled back before the query to a sentinel that hangs has timed out', async () => {
    await using fakes = await startFakes({ promotionCheckMs: 1 });
    await fakes.context.leader.request('PING');
    fakes.leader.hang();
    const pending = fakes.context.leader.request('PING');
    expect(await Promise.race([pending, abortFailover(fakes.context)])).toBe('no failover was started');
  });

  it('is not rolled back before a sentinel has answered', async () => {
    await using fakes = await startFakes({ promotionCheckMs: 1 });
    fakes.leader.reply('sentinel', denied);
    fakes.peer.switchMaster(fakes.other);
    fakes.peer.delay('sentinel', 100);
    expect(await abortFailover(fakes.context)).toMatchObject({ outcome: 'promoted' });
  });

  it('is rolled back if no sentinel can be queried', async () => {
    await using fakes = await startFakes();
    for (const one of [fakes.leader, fakes.peer]) one.reply('sentinel', denied);
    expect(await abortFailover(fakes.context)).toBe('no failover was started');
  });

  it('is not rolled back after a promotion, even if the pause cannot be extended', async () => {
    await using fakes = await startFakes();
    fakes.peer.switchMaster(fakes.other);
    fakes.master.reply('client pause', denied);
    expect(await abortFailover(fakes.context)).toMatchObject({ outcome: 'promoted' });
  });

  it('keeps the data of the old master if someone else promotes the candidate', async () => {
    await using fakes = await startFakes();
    fakes.candidate.promote();
    fakes.peer.switchMaster(fakes.candidate);
    await abortFailover(fakes.context);
    await expect(demote(fakes.context)).rejects.toThrow(/may lack writes.*BGSAVE/);
    expect(fakes.wasSent('REPLICAOF')).toBe(false);
  });
});

it.each([
  ['has every byte', true, 'master', {}],
  ['lacks the last byte', false, 'master', { second_repl_offset: 100 }],
  ['has replicated another master', false, 'master', { master_replid2: 'other' }],
  ['is a replica again', false, 'master', { role: 'slave' }],
  ['is already replicated by the old master', true, 'slave', { second_repl_offset: 50 }],
])('an unplanned master that %s allows the demotion: %s', async (_, isAllowed, role, change) => {
  await using fakes = await startFakes();
  const successor = { role: 'master', master_replid2: 'old', second_repl_offset: 101 };
  fakes.master.reply('info', infoReply({ role, master_replid: 'old', master_repl_offset: 100 }));
  fakes.candidate.reply('info', infoReply({ ...successor, ...change }));
  const refusal = expect.stringContaining('may lack writes') as unknown;
  expect(await assertHasEveryWrite(fakes.context).catch(String)).toEqual(isAllowed ? true : refusal);
});

describe('a failover that the leader has ended', () => {
  it('has succeeded if the candidate was promoted since its last reply', async () => {
    await using fakes = await startFakes();
    fakes.leader.reply('sentinel master', () => {
      fakes.candidate.role = 'master';
      return '*2\r\n+flags\r\n+master\r\n';
    });
    expect(await awaitPromotion(fakes.context)).toContain('is now a master');
  });

  it('has failed if the candidate is still a replica', async () => {
    await using fakes = await startFakes();
    await expect(awaitPromotion(fakes.context)).rejects.toThrow('is not a master');
  });
});

it('restores the priority of a replica whose clients the leader disconnects at that moment', async () => {
  await using fakes = await startFakes();
  const { servers, plan, limits } = fakes.context;
  const preferences = [{ address: fakes.other, priority: 1_000_100, before: 100 }];
  using context = new SwitchoverContext(servers, { ...plan, preferences }, limits);
  let calls = 0;
  fakes.other.reply('config set', () => {
    if (++calls === 1) fakes.other.dropConnections();
    return '+OK\r\n';
  });
  expect(await restoreSettings(context)).toBe('settings restored');
  expect(calls).toBe(2);
});

describe('a full synchronization with a new master of version 8.2.0', () => {
  async function startDemoted(version: string, link: string) {
    const fakes = await startFakes();
    const { host, port } = fakes.candidate;
    const slave0 = 'ip=127.0.0.1,port=1,state=wait_bgsave,offset=0';
    fakes.candidate.reply('info', infoReply({ redis_version: '8.2.0', role: 'master', slave0 }));
    fakes.master.reply('info', infoReply({ redis_version: version, master_link_status: link }));
    const setState = (state: string): void =>
      fakes.master.reply('role', `*5\r\n+slave\r\n+${host}\r\n:${port}\r\n+${state}\r\n:-1\r\n`);
    return { ...fakes, setState };
  }

  it.each([
    ['7.0.15', 'down', 'sync', /runs 7\.0\.15 .* of 8\.2\.0.* upgrade it at once$/],
    ['7.0.15', 'up', 'connected', /wait for it before you stop a node$/],
    ['8.2.0', 'down', 'sync', /wait for it before you stop a node$/],
  ])('has advice for an old master of %s whose link is %s', async (version, link, state, advice) => {
    await using fakes = await startDemoted(version, link);
    fakes.setState(state);
    expect(await describeFullSync(fakes.context)).toMatch(advice);
  });

  it('is found between two attempts of an older version', async () => {
    await using fakes = await startDemoted('7.0.15', 'down');
    fakes.setState('connect');
    const advice = describeFullSync(fakes.context);
    await eventually(() => expect(fakes.wasSent('ROLE')).toBe(true));
    fakes.setState('sync');
    expect(await advice).toContain('upgrade it at once');
  });

  it('does not explain an older version that never connects', async () => {
    await using fakes = await startDemoted('7.0.15', 'down');
    fakes.setState('connect');
    expect(await describeFullSync(fakes.context)).toBeUndefined();
  });
});
