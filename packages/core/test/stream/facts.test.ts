import { EventEmitter } from 'node:events';
import { expect, onTestFinished, test, vi } from 'vitest';
import * as clock from '../../src/clock.ts';
import { resolverBrand } from '../../src/cross-copy.ts';
import { defaultInternals } from '../../src/resolver/internals.ts';
import type { Resolver } from '../../src/index.ts';
import { factsOf, remainingPublishDelayMs } from '../../src/stream/facts.ts';
import { toEvent } from '../../src/topology/reporting/events.ts';
import { A, B } from '../topology/histories/history.ts';

test.each([
  [true, true],
  [false, undefined],
])(
  'streams learn the facts of a promotion from its event (survived: %s)',
  (hasOldMasterSurvived, hasSurvived) => {
    const resolver = new EventEmitter();
    const facts = factsOf(resolver as unknown as Resolver);
    const position = { id: 'a', offset: 500 };
    const promotion = { position, hasOldMasterSurvived };
    const move = { type: 'move', from: A, to: B, reason: 'announcement', phases: {}, promotion } as const;

    resolver.emit('switch', toEvent(move, 'mymaster', 2, 0).event);

    expect(facts.moves()).toMatchObject({ total: 1, hasSurvived, promoted: { address: B, position } });
  },
);

test.each([
  ['a handover', true, -Infinity, [Infinity, true]],
  ['a failover after a handover', true, Infinity, [Infinity, false]],
  ['neither', false, -Infinity, [-Infinity, false]],
])('streams learn why replicas must confirm writes: %s', (_, isHandoverPending, until, expected) => {
  const internals = {
    ...defaultInternals,
    isHandoverPending: () => isHandoverPending,
    confirmUntil: () => until,
  };
  const facts = factsOf(
    Object.assign(new EventEmitter(), { [resolverBrand]: internals }) as unknown as Resolver,
  );
  expect([facts.confirmUntil(), facts.isHandover()]).toEqual(expected);
});

test.each([
  ['demotion', 5000, 250],
  ['demotion', 1000, 0],
  ['announcement', 5000, 0],
] as const)(
  '5 s after a move for a %s, a hold of %i ms ends, and messages wait %i ms',
  (reason, heldMs, delayMs) => {
    const now = vi.spyOn(clock, 'now').mockReturnValue(0);
    onTestFinished(() => now.mockRestore());
    const emitter = new EventEmitter();
    const resolver = emitter as unknown as Resolver;
    factsOf(resolver);
    emitter.emit('switch', { from: A, to: B, reason, phases: {} });

    now.mockReturnValue(5000);
    emitter.emit('release', { heldMs });

    expect(remainingPublishDelayMs(resolver)).toBe(delayMs);
  },
);
