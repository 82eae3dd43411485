import { awaitAnnouncement } from './announcement.ts';
import { type Action, type Attempt, nextAction, type Outcome } from './state-machine.ts';
import { lockMaster } from './lock.ts';
import { demote } from './demotion.ts';
import { awaitBestTiming } from './timing.ts';
import { catchUp, pause, resume } from './pause.ts';
import { applyOverrides, restoreSettings } from './overrides.ts';
import { awaitPromotion, abortFailover, failOver, type Promoted, rollback } from './promotion.ts';
import type { SwitchoverContext } from './context.ts';
import { describeTakeover } from './takeover.ts';
import { verify } from './verification.ts';

export interface StepResult extends Attempt {
  /** The result as a message for the user. */
  readonly detail: string;
  readonly tookMs: number;
}

type Perform = (context: SwitchoverContext, signal: AbortSignal) => Promise<string | Promoted>;

const actions: Readonly<Record<Action, Perform>> = {
  claim: lockMaster,
  prefer: applyOverrides,
  'await-moment': awaitBestTiming,
  pause,
  'catch-up': catchUp,
  'fail-over': failOver,
  'await-promotion': awaitPromotion,
  'await-announcement': awaitAnnouncement,
  demote,
  resume,
  restore: restoreSettings,
  verify,
  'call-off': abortFailover,
  'take-back': rollback,
};

/**
 * The actions that Ctrl-C interrupts. Once the failover has started, it is completed or rolled back within
 * seconds.
 */
const interruptible: ReadonlySet<Action> = new Set([
  'claim',
  'prefer',
  'await-moment',
  'pause',
  'catch-up',
  'fail-over',
]);

/** Runs the actions in the order that `nextAction()` returns them, and reports the start and end of each. */
export async function runSwitchover(
  context: SwitchoverContext,
  signal: AbortSignal,
  onStart: (action: Action) => void,
  onEnd: (step: StepResult) => void,
): Promise<readonly StepResult[]> {
  const steps: StepResult[] = [];
  for (let action = nextAction(steps); action; action = nextAction(steps)) {
    onStart(action);
    const step = await attempt(action, context, signal);
    steps.push(step);
    onEnd(step);
  }
  return steps;
}

async function attempt(action: Action, context: SwitchoverContext, signal: AbortSignal): Promise<StepResult> {
  const startedAt = performance.now();
  const wasTakenOver = describeTakeover(context) !== undefined;
  const ended = (outcome: Outcome, result: string): StepResult => {
    const takeover = wasTakenOver ? undefined : describeTakeover(context);
    const detail = takeover === undefined ? result : `${takeover}; ${result}`;
    return { action, outcome, detail, tookMs: Math.round(performance.now() - startedAt) };
  };
  try {
    if (interruptible.has(action)) signal.throwIfAborted();
    const result = await actions[action](context, signal);
    return typeof result === 'string' ? ended('done', result) : ended(result.outcome, result.detail);
  } catch (error) {
    const interrupted = signal.aborted && interruptible.has(action);
    return ended('failed', interrupted ? 'interrupted' : (error as Error).message);
  }
}
