import { html } from './dom.ts';
import { formatCount, formatDowntime, formatFailure } from './format.ts';
import type { Model } from './model.ts';
import type { Row } from './verdict-rows.ts';
import { describeVerdict } from './verdict-text.ts';

const headings = ['Lane', 'Lost', 'Failed', 'Hung', 'Downtime'];

/** Shows the result of the last incident. */
export function verdictView(host: HTMLElement): { render(model: Model): void } {
  // Screen readers announce every redraw of the status, so the running counts are outside it.
  const status = html('div', { role: 'status' });
  const body = html('tbody');
  const results = table(body);
  host.append(status, results);

  return {
    render(model) {
      const { tone, headline, details, rows = [] } = describeVerdict(model);
      host.dataset['state'] = model.verdict.state;
      host.dataset['tone'] = tone;
      redraw(status, [
        html('p', { class: 'headline' }, headline),
        ...details.map((each) => html('p', {}, each)),
      ]);
      redraw(body, rows.flatMap(rowElements));
      results.hidden = rows.length === 0;
    },
  };
}

/** Does not touch the DOM if the children are unchanged. */
function redraw(parent: Element, children: readonly Element[]): void {
  const isSame = (child: Element, i: number): boolean => child.isEqualNode(parent.children.item(i));
  if (children.length !== parent.children.length || !children.every(isSame))
    parent.replaceChildren(...children);
}

function table(body: HTMLElement): HTMLTableElement {
  const head = headings.map((title) => html('th', {}, title));
  const caption = html('caption', {}, html('a', { href: '#columns' }, 'What the columns mean'));
  return html('table', { hidden: true }, caption, html('thead', {}, html('tr', {}, ...head)), body);
}

/** The reason for failed writes has its own row, because the first column is narrow on a phone. */
function rowElements({ label, totals }: Row): HTMLTableRowElement[] {
  const { lost, failed, hung, longestGapMs } = totals;
  const counts = [lost, failed, hung].map((n) => html('td', { class: n > 0 && 'bad' }, formatCount(n)));
  const downtime = html('td', {}, formatDowntime(longestGapMs));
  const row = html('tr', {}, html('th', { scope: 'row' }, label), ...counts, downtime);
  const reason = html('td', { class: 'failure', colspan: headings.length }, formatFailure(totals));
  return failed > 0 ? [row, html('tr', {}, reason)] : [row];
}
