import { EventEmitter } from 'node:events';
import { expect, test } from 'vitest';
import { confirmUntilBrand, unannouncedBrand } from '../../src/cross-copy.ts';
import type { Resolver } from '../../src/index.ts';
import { factsOf } from '../../src/stream/facts.ts';
import { toEvent } from '../../src/topology/reporting/events.ts';
import { A, B } from '../histories/history.ts';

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
])('streams learn why replicas must confirm writes: %s', (_, isUnannounced, until, expected) => {
  const methods = { [unannouncedBrand]: () => isUnannounced, [confirmUntilBrand]: () => until };
  const facts = factsOf(Object.assign(new EventEmitter(), methods) as unknown as Resolver);
  expect([facts.confirmUntil(), facts.isHandover()]).toEqual(expected);
});
