import type { Phase, PhaseMessage } from '../src/page/messages.ts';
import { html } from './dom.ts';
import { formatCount, formatDuration, shortAddress } from './format.ts';
import { latestFailover, type Model } from './model.ts';
import { overloadOf } from './overload.ts';
import { describeVerdict, type Row } from './verdict-text.ts';

const order: readonly Phase[] = ['down', 'elected', 'hold', 'promoted', 'moved', 'announced', 'demoted'];

/** Shows the result of the last fault, and the time of each failover phase after that fault. */
export function verdictView(host: HTMLElement, steps: HTMLElement): { render(model: Model): void } {
  let shown: Model | undefined;
  let shownOverload: string | undefined;

  return {
    render(model) {
      // A stall after the result is final does not affect that result.
      const staysFinal = shown?.verdict.state === 'final' && model.verdict.state === 'final';
      const overload = staysFinal ? shownOverload : overloadOf(model);
      if (shown?.verdict !== model.verdict || overload !== shownOverload) {
        shownOverload = overload;
        const { tone, headline, details, rows } = describeVerdict(model.verdict, overload);
        host.dataset['state'] = model.verdict.state;
        host.dataset['tone'] = tone;
        host.replaceChildren(
          html('p', { class: 'headline' }, headline),
          ...details.map((each) => html('p', {}, each)),
        );
        if (rows?.length) host.append(table(rows));
      }
      if (shown?.phases !== model.phases || shown.verdict !== model.verdict) {
        const phases = latestFailover(model);
        const fault = model.verdict.state === 'idle' ? undefined : model.verdict.fault;
        const since = (fault?.causesFailover ? fault.begunAt : phases[0]?.at) ?? 0;
        steps.replaceChildren(...order.map((phase) => step(phase, phases, since)));
        steps.hidden = fault?.causesFailover === false && !phases.some(({ phase }) => phase === 'moved');
      }
      shown = model;
    },
  };
}

function table(rows: readonly Row[]): HTMLTableElement {
  const head = ['Lane', 'Lost', 'Failed', 'Hung', 'Downtime'].map((title) => html('th', {}, title));
  const body = rows.map(([lane, lost, failed, hung, ms]) => {
    const counts = [lost, failed, hung].map((n) => html('td', { class: n > 0 && 'bad' }, formatCount(n)));
    return html('tr', {}, html('th', { scope: 'row' }, lane), ...counts, html('td', {}, formatDuration(ms)));
  });
  return html('table', {}, html('thead', {}, html('tr', {}, ...head)), html('tbody', {}, ...body));
}

function step(phase: Phase, phases: readonly PhaseMessage[], since: number): HTMLLIElement {
  const seen = phases.find((each) => each.phase === phase);
  const released = phase === 'moved' ? phases.find((each) => each.phase === 'released') : undefined;
  const shown = seen ?? released;
  const when = shown ? offset(shown.at - since) : '';
  return html(
    'li',
    { class: shown ? 'seen' : undefined, 'data-phase': phase, title: shown && shortAddress(shown.node) },
    html('span', {}, shown?.phase ?? phase),
    html('b', {}, when),
  );
}

function offset(ms: number): string {
  return ms < 0.5 ? '0 ms' : `+${formatDuration(ms)}`;
}
