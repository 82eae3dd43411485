import { html } from './dom.ts';
import { formatCount, formatDuration } from './format.ts';
import type { Model } from './model.ts';
import { overloadOf } from './overload.ts';
import { describeVerdict, type Row } from './verdict-text.ts';

/** Shows the result of the last fault. */
export function verdictView(host: HTMLElement): { render(model: Model): void } {
  let shownKey = '';

  return {
    render(model) {
      const text = describeVerdict(model.verdict, overloadOf(model), model.topology.master);
      host.dataset['state'] = model.verdict.state;
      // Screen readers announce every redraw.
      const key = JSON.stringify(text);
      if (key === shownKey) return;
      shownKey = key;
      host.dataset['tone'] = text.tone;
      host.replaceChildren(
        html('p', { class: 'headline' }, text.headline),
        ...text.details.map((each) => html('p', {}, each)),
      );
      if (text.rows?.length) host.append(table(text.rows));
    },
  };
}

function table(rows: readonly Row[]): HTMLTableElement {
  const head = ['Lane', 'Lost', 'Failed', 'Hung', 'Downtime'].map((title) => html('th', {}, title));
  const body = rows.map(([lane, lost, failed, hung, ms]) => {
    const counts = [lost, failed, hung].map((n) => html('td', { class: n > 0 && 'bad' }, formatCount(n)));
    return html('tr', {}, html('th', { scope: 'row' }, lane), ...counts, html('td', {}, formatDuration(ms)));
  });
  const caption = html('caption', {}, html('a', { href: '#columns' }, 'What the columns mean'));
  return html('table', {}, caption, html('thead', {}, html('tr', {}, ...head)), html('tbody', {}, ...body));
}
