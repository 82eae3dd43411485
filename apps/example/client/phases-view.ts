import type { Incident, Phase } from '../src/page/messages.ts';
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
  let shownKey = '';

  return {
    render(model) {
      const { verdict } = model;
      const phases = latestFailover(model);
      // The numbers of a lane that is still down change with every message.
      const key = JSON.stringify([phases, verdict], (name, value: unknown) =>
        name === 'lanes' ? undefined : value,
      );
      if (key === shownKey) return;
      shownKey = key;
      const incident = verdict.state === 'idle' ? undefined : verdict.incident;
      const since = incident?.begunAt ?? Math.min(...phases.map(({ at }) => at));
      caption.textContent = captionOf(incident, phases.length > 0);
      list.replaceChildren(...stepsOf(phases).map((step) => item(step, since)));
      const isWaiting = 'clients' in verdict && verdict.clients === 'waiting';
      host.hidden = phases.length === 0 && incident !== undefined && !isWaiting;
    },
  };
}

function captionOf(incident: Incident | undefined, hasPhases: boolean): string {
  if (!incident)
    return `Phases of the failover, with the time since the ${hasPhases ? 'first phase' : 'fault'}`;
  const failover = incident.moves > 1 ? 'last failover' : 'failover';
  const faults = incident.faults.reduce((sum, { count }) => sum + count, 0);
  return `Phases of the ${failover}, with the time since the ${faults > 1 ? 'first fault' : 'fault'}`;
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
