import type { Phase } from '../src/page/messages.ts';
import { html } from './dom.ts';
import { formatDuration } from './format.ts';
import { latestFailover, type Model } from './model.ts';
import { type Step, stepsOf } from './phase-steps.ts';

const meanings: Record<Phase, string> = {
  down: 'A sentinel marks the master down',
  elected: 'The sentinels select a replica',
  hold: 'Commands wait in a queue',
  promoted: 'The replica becomes a master',
  announced: 'The sentinels report it',
  moved: 'The queue is sent to the new master',
  released: 'The queue is sent to the old master',
  demoted: 'The old master becomes a replica',
};

/** Shows when each phase of the latest failover began. */
export function phasesView(host: HTMLElement): { render(model: Model): void } {
  const caption = html('figcaption');
  const list = html('ol');
  host.append(caption, list);
  let shown: Model | undefined;

  return {
    render(model) {
      if (shown?.phases === model.phases && shown.verdict === model.verdict) return;
      shown = model;
      const phases = latestFailover(model);
      const fault = model.verdict.state === 'idle' ? undefined : model.verdict.fault;
      const origin = fault || phases.length === 0 ? 'the fault' : 'the first phase';
      const since = fault?.begunAt ?? Math.min(...phases.map(({ at }) => at));
      caption.textContent = `Phases of the failover, with the time since ${origin}`;
      list.replaceChildren(...stepsOf(phases).map((step) => item(step, since)));
      host.hidden = phases.length === 0 && fault !== undefined && (!fault.targetsMaster || fault.repaired);
    },
  };
}

function item({ phase, at }: Step, since: number): HTMLLIElement {
  return html(
    'li',
    { class: at !== undefined && 'seen', 'data-phase': phase },
    html('span', {}, phase),
    html('b', {}, at === undefined ? '' : `+${formatDuration(at - since)}`),
    html('small', {}, meanings[phase]),
  );
}
