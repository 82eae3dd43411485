import type { Resolver } from '@switchmaster/core';
import { expect, test, vi } from 'vitest';
import { faultReport } from '../../test/account-fixtures.ts';
import type { FaultName } from '../page/messages.ts';
import { PageEvents } from '../page/page-events.ts';
import { FailoverMonitor } from './failover-monitor.ts';
import type { SentinelFeed } from './sentinel-feed.ts';
import type { TestCluster } from './test-cluster.ts';

type OnEvent = ConstructorParameters<typeof SentinelFeed>[1];

const feed = vi.hoisted(() => ({ onEvent: undefined as OnEvent | undefined }));

vi.mock('./sentinel-feed.ts', () => ({
  SentinelFeed: function (_: unknown, onEvent: OnEvent) {
    feed.onEvent = onEvent;
  },
}));

test.each<{ title: string; fault: FaultName; times: number[] }>([
  { title: 'a false alarm does not hide the down of a later kill', fault: 'kill', times: [1, 2] },
  { title: 'stopping a sentinel does not repeat the down of the master', fault: 'stop-sentinel', times: [1] },
])('$title', ({ fault, times }) => {
  const events = new PageEvents();
  const cluster = { cluster: { sentinelHandles: [{}] } };
  const resolver = { topology: { master: { host: 'a', port: 1 } }, on: () => () => {} };
  new FailoverMonitor(
    cluster as unknown as TestCluster,
    resolver as unknown as Resolver,
    events,
  ).onModuleInit();
  const markDown = (at: number): void =>
    feed.onEvent?.({ type: 'sentinel-event', at, sentinel: 's', channel: '+sdown', message: 'master m a 1' });

  markDown(1);
  events.publish(faultReport(fault, 'begun'));
  markDown(2);
  events.publish(faultReport(fault, 'done'));
  markDown(3);

  expect(events.recent.phases).toMatchObject(times.map((at) => ({ phase: 'down', at })));
});
