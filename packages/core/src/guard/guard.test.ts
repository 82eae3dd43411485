import { expect, onTestFinished, test, vi } from 'vitest';
import type { Observation, Topology } from '../topology/state/topology.ts';
import { Guard } from './guard.ts';
import type { GuardContext } from './types.ts';

const master = { host: 'master', port: 6379 };

const topologyWith = (runId: string): Topology => ({ master, masterInstance: { runId } }) as Topology;

const poll = (runId: string): Observation => ({
  type: 'role',
  address: master,
  role: { kind: 'master', offset: 0, instance: { runId, peer: undefined, startedBy: 0 } },
});

test.each([
  ['first', 0, false],
  ['restarted', 1, false],
  ['restarted', 0, true],
])(
  'the first poll after discovery shows the %s process, and starts %i checks (closed: %s)',
  (runId, checks, isClosed) => {
    const endpoint = vi.fn<GuardContext['endpoint']>(() => {
      throw new Error('This test opens no connection.');
    });
    const context = {
      settings: { dryRun: true },
      sentinels: () => new Map(),
      endpoint,
      emit() {},
      fail() {},
    };
    const guard = new Guard(context as unknown as GuardContext);
    onTestFinished(() => guard.close());

    guard.observe(topologyWith('first'), { type: 'tick' });
    if (isClosed) guard.close();
    guard.observe(topologyWith(runId), poll(runId));

    expect(endpoint).toHaveBeenCalledTimes(checks);
  },
);
