/**
 * What a switchover does, in this order, and what it does when something goes wrong:
 *
 * - `claim`: no other switchover has the master;
 * - `prefer`: makes the sentinels prefer the candidate, by its `replica-priority`;
 * - `await-moment`: waits for the moment at which the sentinels will notice a promotion soonest;
 * - `pause`: writes wait at the master;
 * - `catch-up`: the candidate has every byte;
 * - `fail-over`: a sentinel is asked for the failover;
 * - `await-promotion`: the candidate says `master`. The point of no return;
 * - `await-announcement`: the sentinels name it;
 * - `demote`: the old master follows it, and its clients are cut off;
 * - `resume`: writes wait no longer;
 * - `restore`: the priorities are what they were;
 * - `verify`: all of it is as it should be;
 * - `call-off`, `take-back`: no failover is under way, no replica is promoted.
 */
export type Action =
  | 'claim'
  | 'prefer'
  | 'await-moment'
  | 'pause'
  | 'catch-up'
  | 'fail-over'
  | 'await-promotion'
  | 'await-announcement'
  | 'demote'
  | 'resume'
  | 'restore'
  | 'verify'
  | 'call-off'
  | 'take-back';

/** How an action ended. `promoted`: the promotion happened before it could be called off. */
export type Outcome = 'done' | 'failed' | 'promoted';

export interface Attempt {
  readonly action: Action;
  readonly outcome: Outcome;
}

/** Every action that was tried, in order. None is tried twice, so a course ends. */
export type History = readonly Attempt[];

const forward: readonly Action[] = [
  'claim',
  'prefer',
  'await-moment',
  'pause',
  'catch-up',
  'fail-over',
  'await-promotion',
  'await-announcement',
  'demote',
  'resume',
  'restore',
  'verify',
];

/** The next action, or `undefined` at the end. */
export function nextAction(history: History): Action | undefined {
  return remainingPath(history).find((action) => !history.some((attempt) => attempt.action === action));
}

/** How it ended. `unfinished`: a remedy failed, too. */
export type Verdict = 'switched' | 'switched-with-trouble' | 'rolled-back' | 'unfinished';

export function verdictOf(history: History): Verdict {
  const failed = history.filter(({ outcome }) => outcome === 'failed').map(({ action }) => action);
  if (failed.length === 0) return 'switched';
  if (!isPromoted(history))
    return failed.some((action) => cleanupActions.has(action)) ? 'unfinished' : 'rolled-back';
  const open = failed.includes('demote') || failed.includes('take-back');
  return open ? 'unfinished' : 'switched-with-trouble';
}

const cleanupActions: ReadonlySet<Action> = new Set(['call-off', 'take-back', 'resume', 'restore']);

/** A failure before the promotion undoes the switchover. After the promotion, the switchover goes on. */
function remainingPath(history: History): readonly Action[] {
  if (!history.some(({ outcome }) => outcome === 'failed')) return forward;
  if (isPromoted(history)) return completionPath(history);
  if (tried(history, 'fail-over')) return ['call-off', ...rollbackPath(history)];
  return rollbackPath(history);
}

function completionPath(history: History): readonly Action[] {
  // No sentinel names the promoted replica. It follows the old master again, which has every write.
  if (ended(history, 'await-announcement', 'failed')) return ['call-off', 'take-back', 'resume', 'restore'];
  // Writes stay paused until the old master is demoted.
  if (ended(history, 'demote', 'failed')) return ['restore', 'verify'];
  return ['await-announcement', 'demote', 'resume', 'restore', 'verify'];
}

function rollbackPath(history: History): readonly Action[] {
  return [
    ...(tried(history, 'pause') ? (['resume'] as const) : []),
    ...(tried(history, 'prefer') ? (['restore'] as const) : []),
  ];
}

function isPromoted(history: History): boolean {
  if (ended(history, 'take-back', 'done')) return false;
  return ended(history, 'await-promotion', 'done') || history.some(({ outcome }) => outcome === 'promoted');
}

function tried(history: History, action: Action): boolean {
  return history.some((attempt) => attempt.action === action);
}

function ended(history: History, action: Action, outcome: Outcome): boolean {
  return history.some((attempt) => attempt.action === action && attempt.outcome === outcome);
}
