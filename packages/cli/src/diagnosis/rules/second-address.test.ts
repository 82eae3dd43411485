import { expect, test } from 'vitest';
import {
  aNode,
  aSentinel,
  config,
  healthySnapshot,
  masterRow,
  replicaRow,
} from '../../../test/healthy-snapshot.ts';
import { secondAddress } from './second-address.ts';

test.each<[monitored: string, announced: string | undefined, replica: string, warns: boolean]>([
  ['10.0.0.1', '', '10.0.0.2', false],
  ['10.0.0.1', '', 'redis-1.redis', false],
  ['10.0.0.1', '10.0.0.1', '10.0.0.2', false],
  ['10.0.0.1', 'redis-0.redis', '10.0.0.2', false],
  ['redis-0.redis', 'redis-0.redis', 'redis-1.redis', false],
  ['redis-0.redis', undefined, 'redis-1.redis', false],
  ['redis-0.redis', '', '10.0.0.2', true],
  ['redis-0.redis', '10.0.0.1', '10.0.0.2', true],
  ['redis-0.redis', 'redis-0', '10.0.0.2', true],
  ['10.0.0.1', 'redis-0.redis', 'redis-1.redis', true],
  ['10.0.0.1', '10.9.0.1', '10.0.0.2', true],
])('the master %s announces %j, and has the replica %s: %s', (host, announced, replica, warns) => {
  const master = aNode(host, {
    config: config(announced === undefined ? {} : { 'replica-announce-ip': announced }),
  });
  const view = {
    masterAddress: master.address,
    master: masterRow({ ip: host }),
    replicas: [replicaRow(replica)],
  };
  const found = secondAddress.check(healthySnapshot({ nodes: [master], sentinels: [aSentinel(1, view)] }));
  expect(found.map(({ severity }) => severity)).toEqual(warns ? ['warning'] : []);
});
