/**
 * The steps of a switchover, in order. `--json` prints these names.
 *
 * - `claim`: lock the master against other switchovers.
 * - `prefer`: change `replica-priority` so that Sentinel chooses the candidate.
 * - `await-moment`: wait until shortly before the leading sentinel polls the candidate, which keeps the write pause
 *   short.
 * - `pause`: pause writes on the master.
 * - `catch-up`: wait until the candidate is in sync.
 * - `fail-over`: send `SENTINEL FAILOVER`.
 * - `await-promotion`: wait until the candidate is a master. After this, failures no longer roll back.
 * - `await-announcement`: wait until the sentinels report the new master.
 * - `demote`: make the old master a replica and disconnect its clients.
 * - `resume`: lift the write pause.
 * - `restore`: restore the temporary settings.
 * - `verify`: check replication and the sentinels.
 *
 * Only a rollback runs `call-off` (abort the failover, and check that no node was promoted) and `take-back`
 * (undo the promotion).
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

/** `promoted` means that the candidate or another node was promoted before the failover could be aborted. */
export type Outcome = 'done' | 'failed' | 'promoted';

export interface Attempt {
  readonly action: Action;
  readonly outcome: Outcome;
}

/** The actions that have run, in order. No action runs twice, so a switchover always ends. */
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

/** `unfinished` means that a cleanup step failed as well. */
export type Verdict = 'switched' | 'switched-with-trouble' | 'rolled-back' | 'unfinished';

export function verdictOf(history: History): Verdict {
  const failed = history.filter(({ outcome }) => outcome === 'failed').map(({ action }) => action);
  if (failed.length === 0) return 'switched';
  if (!isPromoted(history))
    return failed.some((action) => cleanupActions.has(action)) ? 'unfinished' : 'rolled-back';
  const mayHaveTwoMasters = failed.includes('demote') || failed.includes('take-back');
  return mayHaveTwoMasters ? 'unfinished' : 'switched-with-trouble';
}

const cleanupActions: ReadonlySet<Action> = new Set(['call-off', 'take-back', 'resume', 'restore']);

/** A failure before the promotion rolls the switchover back. After the promotion, the remaining steps still run. */
function remainingPath(history: History): readonly Action[] {
  if (!history.some(({ outcome }) => outcome === 'failed')) return forward;
  if (isPromoted(history)) return completionPath(history);
  if (ended(history, 'pause', 'done')) return ['call-off', ...rollbackPath(history)];
  return rollbackPath(history);
}

function completionPath(history: History): readonly Action[] {
  // No sentinel reports the promoted replica, so it goes back to replicating the old master, which has every
  // write.
  if (isUnannounced(history)) return ['call-off', 'take-back', 'resume', 'restore'];
  // Writes stay paused until the old master is demoted.
  if (ended(history, 'demote', 'failed')) return ['restore', 'verify'];
  return ['await-announcement', 'demote', 'resume', 'restore', 'verify'];
}

/** After the wait for the announcement has failed, `call-off` can still find that the sentinels report a new master. */
function isUnannounced(history: History): boolean {
  const last = history.findLast(
    ({ action, outcome }) => action === 'await-announcement' || outcome === 'promoted',
  );
  return last?.outcome === 'failed';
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
