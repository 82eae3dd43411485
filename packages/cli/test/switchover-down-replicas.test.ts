import { createServers } from '@switchmaster/core/internal/cli';
import { type InstanceFields, startFakeNode, startFakeSentinel } from '@switchmaster/testing';
import { expect, test } from 'vitest';
import { defaultLimits, SwitchoverContext } from '../src/commands/switchover/context.ts';
import {
  releaseQueuedReplicas,
  whileDetectingDownReplicas,
} from '../src/commands/switchover/down-replicas.ts';
import { PollTimeoutError } from '../src/servers/poll.ts';
import { longTimeouts } from './doctor-support.ts';

const silent = { flags: 'slave,reconf_sent', 'last-ok-ping-reply': '6000' };
const queued = { flags: 'slave' };

/** A leader that is reconfiguring these replicas. It rejects `SENTINEL SET` after `maxChanges` calls. */
async function startLeader(replicas: readonly InstanceFields[], parallelSyncs = '1', maxChanges = Infinity) {
  const master = await startFakeNode();
  const leader = await startFakeSentinel({ master });
  leader.replicas = replicas.map((fields) => ({ host: master.host, port: master.port, fields }));
  const configure = (downAfter = '', syncs = ''): void => {
    const settings = { 'down-after-milliseconds': downAfter, 'parallel-syncs': syncs };
    leader.group('mymaster').fields = { flags: 'master,failover_in_progress', ...settings };
  };
  configure('5000', parallelSyncs);
  const changes: string[] = [];
  leader.reply('sentinel set', (args) => {
    if (changes.length >= maxChanges) return '-NOPERM no permissions\r\n';
    changes.push(args.slice(3).join(' '));
    configure(args[4], args[6]);
    return '+OK\r\n';
  });
  const deployment = { name: 'mymaster', sentinels: [leader] };
  const plan = {
    ...{ ...deployment, master, candidate: master, preferences: [], withoutConfigFile: [] },
    ...{ downAfterOverride: undefined, downAfterMs: 5000 },
  };
  const limits = { ...defaultLimits, maxPauseMs: 5000 };
  const context = new SwitchoverContext(createServers({ ...deployment, ...longTimeouts }), plan, limits);
  context.progress.leaders.push(context.leader);
  return {
    context,
    changes,
    async [Symbol.asyncDispose]() {
      context[Symbol.dispose]();
      for (const one of [leader, master]) await one.close();
    },
  };
}

test.each(['reconf_sent', 'reconf_inprog'])(
  'parallel-syncs is raised and restored if a silent replica in %s blocks a healthy one',
  async (state) => {
    await using leader = await startLeader([{ ...silent, flags: `slave,${state}` }, queued]);
    await releaseQueuedReplicas(leader.context);
    expect(leader.changes).toEqual([
      'down-after-milliseconds 5000 parallel-syncs 1000500001',
      'down-after-milliseconds 5000 parallel-syncs 1',
    ]);
  },
);

test.each<[string, InstanceFields[], string]>([
  ['the limit is not reached', [silent, queued], '2'],
  ['the first replica responds', [{ flags: 'slave,reconf_sent' }, queued], '1'],
  ['the first replica is loading', [{ flags: 'slave,reconf_inprog' }, queued], '1'],
  ['no replica waits', [silent, { flags: 'slave,promoted' }, { flags: 'slave,reconf_done' }], '1'],
  ['the waiting replica has stopped', [silent, { flags: 'slave,disconnected' }], '1'],
  ['the waiting replica is silent too', [silent, { ...silent, ...queued }], '1'],
])('no setting changes if %s', async (_, replicas, parallelSyncs) => {
  await using leader = await startLeader(replicas, parallelSyncs);
  await releaseQueuedReplicas(leader.context);
  expect(leader.changes).toEqual([]);
});

test('the switchover fails if parallel-syncs cannot be restored', async () => {
  await using leader = await startLeader([silent, queued], '1', 1);
  const releasing = releaseQueuedReplicas(leader.context);
  await expect(releasing).rejects.toThrow('Run "switchmaster repair"');
  await expect(releasing).rejects.toHaveProperty('name', 'FatalError');
});

test.each([
  ['silent', silent],
  ['stopped', { flags: 'slave,disconnected' }],
])(
  'the leader gets time to mark a %s replica as down, without a change of its settings',
  async (_, replica) => {
    await using leader = await startLeader([replica]);
    const waits: number[] = [];
    await whileDetectingDownReplicas(leader.context, async (ms) => void waits.push(ms));
    expect([waits, leader.changes]).toEqual([[5000], []]);
  },
);

test.each([
  ['is extended once if a replica has become silent', silent, [0, 5000]],
  ['is not extended otherwise', queued, [0]],
])('a wait that times out %s', async (_, later, expected) => {
  const replica = { ...queued };
  await using leader = await startLeader([replica]);
  const waits: number[] = [];
  const waiting = whileDetectingDownReplicas(leader.context, (ms) => {
    waits.push(ms);
    Object.assign(replica, later);
    return Promise.reject(new PollTimeoutError('timed out'));
  });
  await expect(waiting).rejects.toThrow('timed out');
  expect(waits).toEqual(expected);
});
