import { describe, expect, test } from 'vitest';
import { type Action, type Attempt, nextAction, type Outcome, verdictOf } from './state-machine.ts';

/** The history that results from `outcomes`, with every other action succeeding. */
function run(outcomes: Readonly<Partial<Record<Action, Outcome>>>): readonly Attempt[] {
  const history: Attempt[] = [];
  for (let action = nextAction(history); action; action = nextAction(history)) {
    history.push({ action, outcome: outcomes[action] ?? 'done' });
  }
  return history;
}

const upToPause = ['claim', 'prefer', 'await-moment', 'pause'] as const;
const upToFailOver = [...upToPause, 'catch-up', 'fail-over'] as const;
const upToPromotion = [...upToFailOver, 'await-promotion'] as const;

type Row = readonly [
  when: string,
  outcomes: Readonly<Partial<Record<Action, Outcome>>>,
  actions: readonly Action[],
  verdict: string,
];

const rows: readonly Row[] = [
  [
    'every step succeeds',
    {},
    [...upToPromotion, 'await-announcement', 'demote', 'resume', 'restore', 'verify'],
    'switched',
  ],
  ['another switchover holds the lock', { claim: 'failed' }, ['claim'], 'rolled-back'],
  ['the priorities cannot be set', { prefer: 'failed' }, ['claim', 'prefer', 'restore'], 'rolled-back'],
  [
    'it is interrupted before the pause',
    { 'await-moment': 'failed' },
    ['claim', 'prefer', 'await-moment', 'restore'],
    'rolled-back',
  ],
  ['the master refuses the pause', { pause: 'failed' }, [...upToPause, 'resume', 'restore'], 'rolled-back'],
  [
    'the replica does not catch up',
    { 'catch-up': 'failed' },
    [...upToPause, 'catch-up', 'call-off', 'resume', 'restore'],
    'rolled-back',
  ],
  [
    'the pause cannot be lifted',
    { 'catch-up': 'failed', resume: 'failed' },
    [...upToPause, 'catch-up', 'call-off', 'resume', 'restore'],
    'unfinished',
  ],
  [
    'the sentinel refuses the failover',
    { 'fail-over': 'failed' },
    [...upToFailOver, 'call-off', 'resume', 'restore'],
    'rolled-back',
  ],
  [
    'no replica is promoted',
    { 'await-promotion': 'failed' },
    [...upToPromotion, 'call-off', 'resume', 'restore'],
    'rolled-back',
  ],
  [
    'no replica is promoted and the failover cannot be aborted',
    { 'await-promotion': 'failed', 'call-off': 'failed' },
    [...upToPromotion, 'call-off', 'resume', 'restore'],
    'unfinished',
  ],
  [
    'the promotion happens just before the abort',
    { 'await-promotion': 'failed', 'call-off': 'promoted' },
    [...upToPromotion, 'call-off', 'await-announcement', 'demote', 'resume', 'restore', 'verify'],
    'switched-with-trouble',
  ],
  [
    'another failover replaces the master during the pause',
    { 'catch-up': 'failed', 'call-off': 'promoted' },
    [...upToPause, 'catch-up', 'call-off', 'await-announcement', 'demote', 'resume', 'restore', 'verify'],
    'switched-with-trouble',
  ],
  [
    'the sentinels announce another node',
    { 'await-announcement': 'failed', 'call-off': 'promoted' },
    [...upToPromotion, 'await-announcement', 'call-off', 'demote', 'resume', 'restore', 'verify'],
    'switched-with-trouble',
  ],
  [
    'no sentinel announces the promotion',
    { 'await-announcement': 'failed' },
    [...upToPromotion, 'await-announcement', 'call-off', 'take-back', 'resume', 'restore'],
    'rolled-back',
  ],
  [
    'no sentinel announces it, and the promotion cannot be undone',
    { 'await-announcement': 'failed', 'take-back': 'failed' },
    [...upToPromotion, 'await-announcement', 'call-off', 'take-back', 'resume', 'restore'],
    'unfinished',
  ],
  [
    'the old master is not demoted: it stays paused',
    { demote: 'failed' },
    [...upToPromotion, 'await-announcement', 'demote', 'restore', 'verify'],
    'unfinished',
  ],
  [
    'the old master dies after its demotion',
    { resume: 'failed', verify: 'failed' },
    [...upToPromotion, 'await-announcement', 'demote', 'resume', 'restore', 'verify'],
    'switched-with-trouble',
  ],
];

describe('the steps of a switchover', () => {
  test.each(rows)('when %s', (_, outcomes, actions, verdict) => {
    const history = run(outcomes);
    expect(history.map(({ action }) => action)).toEqual(actions);
    expect(verdictOf(history)).toBe(verdict);
  });

  const all: readonly Action[] = [
    ...upToPromotion,
    'await-announcement',
    'demote',
    'resume',
    'restore',
    'verify',
  ];
  const histories = subsetsOf([...all, 'call-off', 'take-back']).map((failing) =>
    run(Object.fromEntries(failing.map((action) => [action, 'failed']))),
  );
  const isDone = (history: readonly Attempt[], wanted: Action): boolean =>
    history.some(({ action, outcome }) => action === wanted && outcome === 'done');
  const at = (history: readonly Attempt[], wanted: Action): number =>
    history.findIndex(({ action }) => action === wanted);

  test('always restores the priorities', () => {
    const changed = histories.filter((history) => at(history, 'prefer') >= 0);
    expect(changed.filter((history) => at(history, 'restore') === -1)).toEqual([]);
  });

  test('always lifts the write pause, unless the old master could not be demoted', () => {
    const left = histories.filter((history) => at(history, 'pause') >= 0 && at(history, 'resume') === -1);
    expect(left.filter((history) => at(history, 'demote') === -1 || isDone(history, 'demote'))).toEqual([]);
  });

  test('never unpauses a replaced master before demoting it', () => {
    const replaced = histories.filter(
      (history) => isDone(history, 'await-announcement') && at(history, 'resume') >= 0,
    );
    expect(replaced.filter((history) => !isDone(history, 'demote'))).toEqual([]);
    expect(replaced.filter((history) => at(history, 'resume') < at(history, 'demote'))).toEqual([]);
  });
});

function subsetsOf(actions: readonly Action[]): Action[][] {
  return Array.from({ length: 2 ** actions.length }, (_, bits) =>
    actions.filter((_action, i) => Math.floor(bits / 2 ** i) % 2 === 1),
  );
}
