import { createServers } from '@switchmaster/core/internal/cli';
import { type FakeNode, startFakeNode } from '@switchmaster/testing';
import { describe, expect, it } from 'vitest';
import { defaultLimits, type Progress, SwitchoverContext } from '../src/commands/switchover/context.ts';
import { demote } from '../src/commands/switchover/demotion.ts';
import { catchUp, extendPause, pause, resume } from '../src/commands/switchover/pause.ts';
import { findPossibleLoss } from '../src/commands/switchover/possible-loss.ts';
import { reportOf } from '../src/commands/switchover/report.ts';
import { assertNoLeaks, longTimeouts } from './doctor-support.ts';

assertNoLeaks();

const ok = '+OK\r\n';
const bulk = (text: string): string => `$${text.length}\r\n${text}\r\n`;

function commandsOf({ received }: FakeNode, prefix: string): string[] {
  return received.map(({ text }) => text).filter((text) => text.startsWith(prefix));
}

/** The candidate was promoted at the offset 100. */
async function startFakes({ downAfterMs = 5000 } = {}) {
  const master = await startFakeNode();
  const candidate = await startFakeNode({ master });
  master.reply('client pause', ok);
  candidate.reply('info replication', () => bulk(`role:${candidate.role}\r\nsecond_repl_offset:101`));
  const deployment = { name: 'mymaster', sentinels: [master] };
  const plan = {
    ...{ ...deployment, master, candidate, preferences: [], withoutConfigFile: [] },
    ...{ downAfterOverride: undefined, downAfterMs },
  };
  const limits = { ...defaultLimits, maxPauseMs: 20_000 };
  const context = new SwitchoverContext(createServers({ ...deployment, ...longTimeouts }), plan, limits);
  context.progress.leaders.push(context.leader);
  return {
    ...{ master, candidate, context, progress: context.progress },
    async [Symbol.asyncDispose]() {
      context[Symbol.dispose]();
      for (const node of [candidate, master]) await node.close();
    },
  };
}

type Fakes = Awaited<ReturnType<typeof startFakes>>;

describe.concurrent('the write pause', () => {
  it.each([
    [5000, 3000, 1000],
    [4000, 1000, 1000],
    [500, 500, 500],
  ])(
    'with down-after-milliseconds %i begins with %i ms, and is renewed for %i ms',
    async (downAfterMs, ...lengths) => {
      await using fakes = await startFakes({ downAfterMs });
      fakes.candidate.role = 'replica';
      await pause(fakes.context);
      const { pausedUntil = NaN } = fakes.progress;
      fakes.progress.renewedAt = -Infinity;
      await catchUp(fakes.context, new AbortController().signal);
      expect(commandsOf(fakes.master, 'CLIENT PAUSE')).toEqual(
        lengths.map((ms) => `CLIENT PAUSE ${ms} WRITE`),
      );
      expect(fakes.progress.pausedUntil).toBeGreaterThanOrEqual(pausedUntil);
    },
  );

  it.each([
    ['keeps', 'before', 20_000, 100n],
    ['forgets', 'after', 0, undefined],
  ])('%s the final offset if its extension is confirmed %s the lease ends', async (_, __, leftMs, offset) => {
    await using fakes = await startFakes();
    Object.assign(fakes.progress, { offset: 100n, pausedUntil: performance.now() + leftMs });
    await extendPause(fakes.context);
    expect(fakes.progress.offset).toBe(offset);
  });

  it.each([
    ['is neither lifted nor reported if the master rejects it', false],
    ['is lifted and reported if its reply is lost', true],
  ])('%s', async (_, isReplyLost) => {
    await using fakes = await startFakes();
    const { master, context, progress } = fakes;
    master.reply('client unpause', ok);
    master.reply('client pause', () => {
      if (isReplyLost) master.dropConnections();
      return '-NOPERM denied\r\n';
    });
    await expect(pause(context)).rejects.toThrow(isReplyLost ? context.master.label : 'NOPERM');
    await resume(context);
    expect(commandsOf(master, 'CLIENT UNPAUSE')).toHaveLength(isReplyLost ? 1 : 0);
    expect(reportOf(context.plan, progress, []).pausedMs).toBeTypeOf(isReplyLost ? 'number' : 'undefined');
  });

  it('does not count an extension that is not confirmed', async () => {
    await using fakes = await startFakes();
    fakes.progress.pausedUntil = 1;
    fakes.master.reply('client pause', '-ERR failed\r\n');
    await expect(extendPause(fakes.context)).rejects.toThrow('failed');
    expect(fakes.progress.pausedUntil).toBe(1);
  });
});

describe.concurrent('a demotion without a reply', () => {
  function loseFirstDemotion({ master }: Fakes, meanwhile: () => void = () => {}): void {
    for (const command of ['multi', 'replicaof', 'client kill']) master.reply(command, ok);
    master.reply('exec', () => {
      master.reply('exec', '*1\r\n*3\r\n+master\r\n:100\r\n*0\r\n');
      master.dropConnections();
      meanwhile();
      return '';
    });
  }

  it('is sent again, and records the final offset and the run ID', async () => {
    await using fakes = await startFakes();
    fakes.master.reply('info server', bulk('run_id:a'));
    loseFirstDemotion(fakes);
    expect(await demote(fakes.context)).toContain('is now a replica');
    expect(commandsOf(fakes.master, 'REPLICAOF')).toHaveLength(2);
    expect(fakes.progress).toMatchObject({ offsetAtDemotion: 100n, demotedRunId: 'a' });
  });

  it('is not sent again to a replica', async () => {
    await using fakes = await startFakes();
    loseFirstDemotion(fakes, () => (fakes.master.role = 'replica'));
    expect(await demote(fakes.context)).toContain('is now a replica');
    expect(commandsOf(fakes.master, 'REPLICAOF')).toHaveLength(1);
  });

  it('is not sent again if the new master has become a replica', async () => {
    await using fakes = await startFakes();
    // The wait ends after one attempt.
    fakes.progress.renewedAt = -Infinity;
    loseFirstDemotion(fakes, () => (fakes.candidate.role = 'replica'));
    await expect(demote(fakes.context)).rejects.toThrow('timed out');
    expect(commandsOf(fakes.master, 'REPLICAOF')).toHaveLength(1);
  });

  it('is skipped if the new master has restarted', async () => {
    await using fakes = await startFakes();
    loseFirstDemotion(fakes, () => (fakes.progress.runId = 'before a restart'));
    await expect(demote(fakes.context)).rejects.toThrow(/^\S+ has restarted/);
    expect(commandsOf(fakes.master, 'REPLICAOF')).toHaveLength(1);
    expect(fakes.progress.isDemotionSkipped).toBe(true);
  });
});

it('keeps the offset at the demotion if CONFIG REWRITE gets no reply', async () => {
  await using fakes = await startFakes();
  const { master } = fakes;
  for (const command of ['multi', 'replicaof', 'client kill']) master.reply(command, ok);
  master.reply('exec', '*1\r\n*3\r\n+master\r\n:100\r\n*0\r\n');
  master.reply('config rewrite', () => {
    master.role = 'replica';
    master.dropConnections();
    return '';
  });
  await demote(fakes.context);
  expect(commandsOf(master, 'CONFIG REWRITE')).toHaveLength(1);
  expect(fakes.progress.offsetAtDemotion).toBe(100n);
});

describe.concurrent('after a promotion', () => {
  const paused = { offset: 100n, demotedAt: 1, pausedUntil: 2 };
  const extendedLate = { demotedAt: 1, pausedUntil: 2 };
  const demotedLate = { ...paused, demotedAt: 3 };
  const complete = { ...paused, offsetAtDemotion: 100n };
  const unproven = 'is not known to have stayed paused';

  it.each<[string, Partial<Progress>]>([
    ['the old master stayed paused', { ...complete, replacedPingPeriod: 10 }],
    ['a ping advanced the offset during the pause', { ...paused, offsetAtDemotion: 114n }],
    ['a late extension let nothing through', { ...extendedLate, offsetAtDemotion: 100n }],
    ['a late demotion let nothing through', { ...demotedLate, offsetAtDemotion: 100n }],
  ])('no write is lost if %s', async (_, progress) => {
    await using fakes = await startFakes();
    Object.assign(fakes.progress, progress);
    expect(await findPossibleLoss(fakes.context)).toBeUndefined();
  });

  it.each<[string, Partial<Progress>, string]>([
    ['the demotion is not confirmed', { offset: 100n, pausedUntil: 2 }, 'did not confirm its demotion'],
    ['the demotion was skipped', { isDemotionSkipped: true }, 'may have the only complete copy'],
    [
      'the offset advanced by no whole number of pings',
      { ...paused, pausedAt: -5000, offsetAtDemotion: 130n },
      unproven,
    ],
    ['the offset advanced by too many pings', { ...paused, offsetAtDemotion: 128n }, unproven],
    ['the offset at the demotion is unknown', paused, unproven],
    ['the extension was late', { ...extendedLate, offsetAtDemotion: 114n }, unproven],
    ['the demotion was late', { ...demotedLate, offsetAtDemotion: 114n }, unproven],
    ['the new master lacks one byte', { ...demotedLate, offsetAtDemotion: 101n }, unproven],
    [
      'the offset advanced although pings were suspended',
      { ...paused, replacedPingPeriod: 10, offsetAtDemotion: 114n },
      unproven,
    ],
    ['the old master has restarted', { ...complete, masterRunId: 'a', demotedRunId: 'b' }, 'has restarted'],
    ['the last run ID is unknown', { ...complete, masterRunId: 'a' }, 'may have restarted'],
  ])('writes may be lost if %s', async (_, progress, cause) => {
    await using fakes = await startFakes();
    Object.assign(fakes.progress, progress);
    expect(await findPossibleLoss(fakes.context)).toMatch(new RegExp(`${cause}.* may be lost$`));
  });

  it.each<[string, (candidate: FakeNode) => void]>([
    ['denies INFO', (candidate) => candidate.reply('info replication', '-NOPERM\r\n')],
    ['has become a replica', (candidate) => (candidate.role = 'replica')],
  ])('the offsets prove nothing if the new master %s', async (_, prepare) => {
    await using fakes = await startFakes();
    Object.assign(fakes.progress, demotedLate, { offsetAtDemotion: 100n });
    prepare(fakes.candidate);
    expect(await findPossibleLoss(fakes.context)).toContain(unproven);
  });

  it('the pause proves nothing about a node whose catch-up was not checked', async () => {
    await using fakes = await startFakes();
    Object.assign(fakes.progress, paused, { offsetAtDemotion: 114n });
    fakes.context.replaceCandidate(fakes.candidate);
    expect(await findPossibleLoss(fakes.context)).toContain('may have been ahead');
  });
});
