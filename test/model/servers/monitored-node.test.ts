import { expect, test } from 'vitest';
import { Deployment } from './deployment.ts';
import { realTimings } from './timings.ts';

test.each([
  ['runs when the partition ends', false, true],
  ['never runs if the node has closed the connection meanwhile', true, false],
])("a sentinel's command that a partition delays %s", (_, isClosed, isRun) => {
  const world = new Deployment({ nodes: 2, sentinels: 1, wantsReplicas: false }, realTimings, 1, false);
  const replica = world.sentinel('s1').watch('B');
  const ran: string[] = [];
  world.network.partition(['s1']);
  replica.send(() => ran.push('delayed'));
  if (isClosed) replica.node.killClients();
  world.clock.at(500, () => world.network.heal());
  world.clock.at(3000, () => replica.send(() => ran.push('later')));
  world.clock.advance(4000);
  expect(ran).toEqual(isRun ? ['delayed', 'later'] : ['later']);
});
