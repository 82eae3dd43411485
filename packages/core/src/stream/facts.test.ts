import { EventEmitter } from 'node:events';
import { expect, test } from 'vitest';
import { now } from '../clock.ts';
import type { Moves } from '../engine/events.ts';
import type { Resolver } from '../resolver/types.ts';
import type { FailoverPhases } from '../topology/state/topology.ts';
import { factsOf } from './facts.ts';

function plannedAfter(phases: FailoverPhases): Moves['planned'] {
  const resolver = new EventEmitter();
  const facts = factsOf(resolver as unknown as Resolver);
  resolver.emit('switch', { from: { host: 'a', port: 6379 }, to: { host: 'b', port: 6379 }, phases });
  return facts.moves().planned;
}

test.each([
  [{ selectedAt: 1, heldAt: 2 }, 1],
  [{ heldAt: 2 }, 2],
  [{ downAt: 0, selectedAt: 1, heldAt: 2 }, undefined],
])('with the phases %j, a planned move began at %s', (phases, beganAt) => {
  expect(plannedAfter(phases)?.beganAt).toBe(beganAt);
});

test('a move without phases, as from a custom resolver, begins when it is reported', () => {
  const start = now();
  const planned = plannedAfter({});
  expect(planned?.movedAt).toBeGreaterThanOrEqual(start);
  expect(planned?.beganAt).toBe(planned?.movedAt);
});
