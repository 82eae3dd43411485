import { expect, test } from 'vitest';
import { toEvent } from '../../../src/topology/reporting/events.ts';
import { promotionIn } from '../../../src/topology/loss/promotion.ts';
import {
  A,
  B,
  isDown,
  reports,
  reportsHistory,
  runHistory,
  settled,
  stage,
  type History,
} from './history.ts';

const isPromoted = reportsHistory(B, 'b', 500, { before: ['a', 500] });
const held: History = [
  ...settled,
  [100, stage('s1', 'selected', B)],
  [101, reportsHistory(A, 'a', 500)],
  [160, stage('s1', 'waiting', B)],
];
const oldMasterReplies = reportsHistory(A, 'a', 500);

test.each<[title: string, history: History, hasSurvived: boolean]>([
  [
    'stays up',
    [
      [170, isPromoted],
      [173, oldMasterReplies],
    ],
    true,
  ],
  [
    'stops after the promotion',
    [
      [170, isPromoted],
      [173, oldMasterReplies],
      [600, isDown(A)],
    ],
    true,
  ],
  [
    'stops without a reply after the promotion',
    [
      [170, isPromoted],
      [173, isDown(A)],
    ],
    false,
  ],
  [
    'is down at the promotion',
    [
      [165, isDown(A)],
      [170, isPromoted],
      [600, oldMasterReplies],
    ],
    false,
  ],
  [
    'restarts unnoticed',
    [
      [170, isPromoted],
      [600, reportsHistory(A, 'restarted', 400)],
    ],
    false,
  ],
])('while clients wait for the announcement, the old master %s', (_, history, hasSurvived) => {
  const announced: History = [[1200, isPromoted, reports('s1', B, 2), reports('s2', B, 2)]];
  const { lastMove } = runHistory([...held, ...history, ...announced], { switchOn: 'announcement' });
  const event = lastMove && toEvent(lastMove, 'mymaster', 2, 1200, 99).event;
  expect(event).toMatchObject({ to: B, lossless: hasSurvived });
  expect(event && promotionIn(event)).toEqual({
    position: { id: 'a', offset: 500 },
    hasOldMasterSurvived: hasSurvived,
  });
});
