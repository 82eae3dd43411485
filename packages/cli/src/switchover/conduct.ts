import { awaitAnnouncement } from './announcement.ts';
import { type Action, type Attempt, nextAction, type Outcome } from './course.ts';
import { claim } from './claim.ts';
import { demote } from './demotion.ts';
import { awaitMoment } from './moment.ts';
import { catchUp, pause, resume } from './pause.ts';
import { prefer, restore } from './preference.ts';
import { awaitPromotion, callOff, failOver, type Promoted, takeBack } from './promotion.ts';
import type { Scene } from './scene.ts';
import { verify } from './verification.ts';

/** An action that was tried. */
export interface TriedAction extends Attempt {
  /** The result, in words. */
  readonly detail: string;
  readonly tookMs: number;
}

type Perform = (scene: Scene, signal: AbortSignal) => Promise<string | Promoted>;

const actions: Readonly<Record<Action, Perform>> = {
  claim,
  prefer,
  'await-moment': awaitMoment,
  pause,
  'catch-up': catchUp,
  'fail-over': failOver,
  'await-promotion': awaitPromotion,
  'await-announcement': awaitAnnouncement,
  demote,
  resume,
  restore,
  verify,
  'call-off': callOff,
  'take-back': takeBack,
};

/** The actions that Ctrl-C stops. Later actions are finished or undone, within seconds. */
const interruptible: ReadonlySet<Action> = new Set([
  'claim',
  'prefer',
  'await-moment',
  'pause',
  'catch-up',
  'fail-over',
]);

/** Runs the actions that `course.ts` chooses, and reports the start and the end of each. */
export async function conduct(
  scene: Scene,
  signal: AbortSignal,
  begin: (action: Action) => void,
  tell: (step: TriedAction) => void,
): Promise<readonly TriedAction[]> {
  const steps: TriedAction[] = [];
  for (let action = nextAction(steps); action; action = nextAction(steps)) {
    begin(action);
    const step = await attempt(action, scene, signal);
    steps.push(step);
    tell(step);
  }
  return steps;
}

async function attempt(action: Action, scene: Scene, signal: AbortSignal): Promise<TriedAction> {
  const startedAt = performance.now();
  const ended = (outcome: Outcome, detail: string): TriedAction => {
    return { action, outcome, detail, tookMs: Math.round(performance.now() - startedAt) };
  };
  try {
    if (interruptible.has(action)) signal.throwIfAborted();
    const result = await actions[action](scene, signal);
    return typeof result === 'string' ? ended('done', result) : ended(result.outcome, result.detail);
  } catch (error) {
    const interrupted = signal.aborted && interruptible.has(action);
    return ended('failed', interrupted ? 'interrupted' : (error as Error).message);
  }
}
