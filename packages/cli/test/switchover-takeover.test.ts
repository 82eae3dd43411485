import { formatAddress } from '@switchmaster/core';
import { createServers } from '@switchmaster/core/internal/cli';
import {
  eventually,
  type FakeNode,
  type FakeSentinel,
  type InstanceFields,
  startFakeNode,
  startFakeSentinel,
} from '@switchmaster/testing';
import { describe, expect, it } from 'vitest';
import { awaitAnnouncement } from '../src/commands/switchover/announcement.ts';
import { defaultLimits, SwitchoverContext } from '../src/commands/switchover/context.ts';
import { requestFailover } from '../src/commands/switchover/leader.ts';
import { abortFailover, awaitPromotion, failOver, rollback } from '../src/commands/switchover/promotion.ts';
import { replaceLeader } from '../src/commands/switchover/takeover.ts';
import { assertNoLeaks, longTimeouts } from './doctor-support.ts';

assertNoLeaks();

const denied = '-NOPERM no permissions\r\n';
const inProgress = { flags: 'master,failover_in_progress' };

/** A sentinel enters TILT mode after a stall of this length. */
const tiltMs = 2000;

function tiltReply(tilt: 0 | 1): string {
  return `$17\r\nsentinel_tilt:${tilt}\r\n\r\n`;
}

function commandsOf({ received }: FakeSentinel | FakeNode, prefix: string): string[] {
  return received.map(({ text }) => text).filter((text) => text.startsWith(prefix));
}

/** Makes every command fail without a reply. The port stays in use, so that no other server gets it. */
function stop(server: FakeSentinel | FakeNode): void {
  server.reply('*', () => {
    server.dropConnections();
    return '';
  });
}

async function startFakes({ maxPauseMs = 20_000, announcementMs = 20_000 } = {}) {
  const master = await startFakeNode();
  const candidate = await startFakeNode({ role: 'replica', master });
  const start = (): Promise<FakeSentinel> => startFakeSentinel({ master, replicas: [candidate] });
  const sentinels = [await start(), await start(), await start()] as const;
  const [leader, second, third] = sentinels;
  master.reply('client pause', '+OK\r\n');
  const deployment = { name: 'mymaster', sentinels: sentinels.map(({ host, port }) => ({ host, port })) };
  const plan = {
    ...{ ...deployment, master, candidate, preferences: [], withoutConfigFile: [] },
    ...{ downAfterOverride: undefined, downAfterMs: 20_000 },
  };
  const limits = { ...defaultLimits, maxPauseMs, announcementMs };
  const context = new SwitchoverContext(createServers({ ...deployment, ...longTimeouts }), plan, limits);
  return {
    ...{ master, candidate, leader, second, third, context },
    /** The other sentinels that were sent `SENTINEL FAILOVER`. */
    successors: () =>
      Object.entries({ second, third }).flatMap(([name, sentinel]) =>
        commandsOf(sentinel, 'SENTINEL FAILOVER').map(() => name),
      ),
    announce() {
      for (const sentinel of sentinels) {
        sentinel.switchMaster(candidate);
        sentinel.replicas = [master];
      }
    },
    async [Symbol.asyncDispose]() {
      context[Symbol.dispose]();
      for (const one of [...sentinels, candidate, master]) await one.close();
    },
  };
}

type Fakes = Awaited<ReturnType<typeof startFakes>>;

async function startFailover(options?: Parameters<typeof startFakes>[0]): Promise<Fakes> {
  const fakes = await startFakes(options);
  await requestFailover(fakes.context.leader, fakes.context);
  fakes.leader.group('mymaster').fields = inProgress;
  return fakes;
}

async function startPromoted(options?: Parameters<typeof startFakes>[0]): Promise<Fakes> {
  const fakes = await startFailover(options);
  fakes.candidate.promote();
  fakes.context.progress.promotedAt = performance.now();
  return fakes;
}

/** Resolves with the time at which the second sentinel is told to fail over. It then runs `act`. */
function onTakeover({ second }: Fakes, act: () => void): Promise<number> {
  return new Promise((resolve) => {
    second.reply('sentinel failover', () => {
      second.group('mymaster').fields = inProgress;
      resolve(performance.now());
      act();
      return '+OK\r\n';
    });
  });
}

describe.concurrent('the sentinel that takes over', () => {
  const lists =
    (fields: InstanceFields) =>
    ({ second, candidate: { host, port } }: Fakes): void =>
      void (second.replicas = [{ host, port, fields }]);

  it.each<[string, string, (fakes: Fakes) => void]>([
    ['second', 'is healthy', () => {}],
    ['second', 'denies INFO', ({ second }) => second.reply('info', denied)],
    ['third', 'is in TILT mode', ({ second }) => second.reply('info', tiltReply(1))],
    ['third', 'is down', ({ second }) => stop(second)],
    ['third', 'does not list the candidate', ({ second }) => (second.replicas = [])],
    ['third', 'is disconnected from the candidate', lists({ flags: 'slave,disconnected' })],
    ['third', 'marks the candidate as down', lists({ flags: 's_down,slave' })],
    ['third', 'has no recent reply from the candidate', lists({ 'last-ok-ping-reply': 1500 })],
  ])('is the %s if the second %s', async (expected, _, prepare) => {
    await using fakes = await startFailover();
    prepare(fakes);
    await replaceLeader(fakes.context);
    expect(fakes.successors()).toEqual([expected]);
  });

  it('is not replaced in turn', async () => {
    await using fakes = await startFailover();
    await replaceLeader(fakes.context);
    await replaceLeader(fakes.context);
    expect(fakes.successors()).toEqual(['second']);
  });

  it('is reset in a rollback, although the first leader cannot be queried', async () => {
    await using fakes = await startFailover();
    await replaceLeader(fakes.context);
    fakes.second.group('mymaster').fields = inProgress;
    fakes.second.reply('sentinel reset', ':1\r\n');
    stop(fakes.leader);
    await expect(abortFailover(fakes.context)).rejects.toThrow('not confirmed');
    expect(commandsOf(fakes.second, 'SENTINEL RESET')).toHaveLength(1);
  });
});

describe.concurrent('no sentinel takes over', () => {
  it('in a failover that someone else has started', async () => {
    await using fakes = await startFakes();
    await replaceLeader(fakes.context);
    expect(fakes.context.progress.leaders).toEqual([]);
  });

  it('if the announcement arrives during the check for TILT mode', async () => {
    await using fakes = await startFailover();
    fakes.second.reply('info', () => {
      fakes.announce();
      return tiltReply(0);
    });
    await replaceLeader(fakes.context);
    expect(fakes.successors()).toEqual([]);
  });

  it('if the leader announces a new master that was only busy', async () => {
    await using fakes = await startPromoted();
    fakes.second.reply('info', () => {
      fakes.second.reply('info', undefined);
      // The leader's next timer tick.
      setTimeout(() => fakes.announce(), 100);
      return tiltReply(0);
    });
    await replaceLeader(fakes.context);
    expect(fakes.successors()).toEqual([]);
  });
});

describe.concurrent('SENTINEL FAILOVER', () => {
  const { signal } = new AbortController();

  it('may have started a failover if its reply is lost', async () => {
    await using fakes = await startFakes();
    stop(fakes.leader);
    expect(await failOver(fakes.context, signal)).toContain('may have started a failover');
  });

  it('fails the step if the leader rejects it', async () => {
    await using fakes = await startFakes();
    fakes.leader.reply('sentinel failover', '-INPROG Failover already in progress\r\n');
    await expect(failOver(fakes.context, signal)).rejects.toThrow('INPROG');
    // A rollback must not abort the failover that someone else has started.
    expect(fakes.context.progress.leaders).toEqual([]);
  });
});

describe.concurrent('before the promotion, a leader', () => {
  it('that does not reply is replaced, but not before a stall would have put it in TILT mode', async () => {
    await using fakes = await startFailover();
    stop(fakes.leader);
    const startedAt = performance.now();
    const takeover = onTakeover(fakes, () => fakes.candidate.promote());
    expect(await awaitPromotion(fakes.context)).toContain('is now a master');
    expect((await takeover) - startedAt).toBeGreaterThanOrEqual(tiltMs);
  });

  it('that has taken over is checked in place of the first', async () => {
    await using fakes = await startFailover();
    await replaceLeader(fakes.context);
    await expect(awaitPromotion(fakes.context)).rejects.toThrow(
      `sentinel ${formatAddress(fakes.second)} ended the failover`,
    );
  });

  it.each<[string, (fakes: Fakes) => void]>([
    ['is slow, because it can be told to abort', () => {}],
    ['replies with an error', ({ leader }) => leader.reply('sentinel master', denied)],
    [
      'does not reply, but the write pause could expire during a second failover',
      ({ leader, context }) => {
        context.progress.renewedAt = performance.now() - 8000;
        stop(leader);
      },
    ],
  ])('is not replaced if it %s', async (_, prepare) => {
    await using fakes = await startFailover({ maxPauseMs: tiltMs + 1000 });
    prepare(fakes);
    await expect(awaitPromotion(fakes.context)).rejects.toThrow('timed out');
    expect(fakes.successors()).toEqual([]);
  });
});

describe.concurrent('after the promotion, a leader', () => {
  it('that is down is replaced at once', async () => {
    // The wait ends after its first round of queries.
    await using fakes = await startPromoted({ announcementMs: 0 });
    stop(fakes.leader);
    void onTakeover(fakes, () => fakes.announce());
    expect(await awaitAnnouncement(fakes.context)).toContain('2 of 3 sentinels');
  });

  it('that announces nothing is replaced, but not before a stall would have put it in TILT mode', async () => {
    await using fakes = await startPromoted();
    const startedAt = performance.now();
    const takeover = onTakeover(fakes, () => fakes.announce());
    expect(await awaitAnnouncement(fakes.context)).toContain('3 of 3 sentinels');
    expect((await takeover) - startedAt).toBeGreaterThanOrEqual(tiltMs);
  });

  it('that is down is not replaced if a sentinel has received its announcement', async () => {
    await using fakes = await startPromoted({ announcementMs: 0 });
    stop(fakes.leader);
    fakes.third.switchMaster(fakes.candidate);
    expect(await awaitAnnouncement(fakes.context)).toContain('1 of 3 sentinels');
    expect(fakes.successors()).toEqual([]);
  });

  it('that was replaced before is not waited for', async () => {
    await using fakes = await startFailover();
    await replaceLeader(fakes.context);
    fakes.announce();
    expect(await awaitAnnouncement(fakes.context)).toContain('2 of 3 sentinels');
    expect(commandsOf(fakes.leader, 'SENTINEL GET-MASTER')).toEqual([]);
  });
});

describe.concurrent('a rollback while no server replies', () => {
  const serversOf = ({ leader, second, third, candidate }: Fakes) => [leader, second, third, candidate];

  it('waits, and continues with the promotion that has been announced meanwhile', async () => {
    await using fakes = await startPromoted();
    for (const server of serversOf(fakes)) stop(server);
    const aborting = abortFailover(fakes.context);
    await eventually(() => expect(commandsOf(fakes.third, 'SENTINEL').length).toBeGreaterThan(2));
    fakes.announce();
    for (const server of serversOf(fakes)) server.reply('*', undefined);
    expect(await aborting).toMatchObject({ outcome: 'promoted' });
  });

  it('does not undo the promotion after the write pause has expired', async () => {
    await using fakes = await startPromoted();
    fakes.context.progress.renewedAt = performance.now() - 60_000;
    for (const server of serversOf(fakes)) stop(server);
    await expect(abortFailover(fakes.context)).rejects.toThrow('not confirmed');
    fakes.candidate.reply('*', '+OK\r\n');
    await expect(rollback(fakes.context)).rejects.toThrow('not attempted');
  });

  it('does not wait if the candidate replies', async () => {
    await using fakes = await startFailover();
    for (const sentinel of [fakes.leader, fakes.second, fakes.third]) stop(sentinel);
    await expect(abortFailover(fakes.context)).rejects.toThrow('not confirmed');
    expect(fakes.context.progress.isCutOff).toBeUndefined();
  });
});
