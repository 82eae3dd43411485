import type { LaneName, LaneState, Verdict } from '../src/page/messages.ts';
import type { Model } from './model.ts';
import { setLane } from './api.ts';
import { type Attributes, html, setText } from './dom.ts';
import { formatConnection, formatCount, formatFailure } from './format.ts';
import { cellText, columns, type Period, totalsOf } from './lane-columns.ts';

/**
 * The table of lanes (a lane is one client under constant load), with an on/off switch, a rate input and the
 * counts for each.
 */
export function lanesView(host: HTMLElement): {
  render(model: Model, connected: boolean): void;
  count(period: Period): void;
} {
  const rows: Map<LaneName, ReturnType<typeof laneRow>> = new Map();
  const note = html('p', { class: 'note', role: 'status' });
  let period: Period = 'sinceFault';
  let shown: Model | undefined;

  const request = async (lane: LaneName, change: Parameters<typeof setLane>[1]) => {
    setText(note, '');
    try {
      await setLane(lane, change);
    } catch (error) {
      setText(note, error instanceof Error ? error.message : String(error));
      update();
    }
  };

  const build = (lanes: readonly LaneState[]) => {
    for (const lane of lanes)
      rows.set(
        lane.name,
        laneRow(lane, (change) => void request(lane.name, change)),
      );
    host.replaceChildren(table(lanes, rows), note, legend(lanes));
  };

  const update = () => {
    if (!shown) return;
    for (const lane of shown.lanes) rows.get(lane.name)?.update(lane, period, shown.verdict);
  };

  return {
    render(model, connected) {
      if (rows.size === 0) build(model.lanes);
      shown = model;
      update();
      for (const lane of rows.values()) lane.enable(connected);
    },
    count(chosen) {
      period = chosen;
      update();
    },
  };
}

function table(lanes: readonly LaneState[], rows: ReadonlyMap<LaneName, ReturnType<typeof laneRow>>) {
  const group = (title: string, ours: boolean) => {
    const members = lanes
      .filter((lane) => lane.ours === ours)
      .flatMap(({ name }) => rows.get(name)?.element ?? []);
    const heading = html('th', { role: 'rowheader', scope: 'rowgroup', colspan: columns.length + 2 }, title);
    return html(
      'tbody',
      { role: 'rowgroup', 'data-ours': String(ours) },
      row({ class: 'group' }, heading),
      ...members,
    );
  };
  const head = ['Lane', 'Per second', ...columns.map(({ heading }) => heading)];
  return html(
    'table',
    { role: 'table', 'aria-labelledby': 'lanes-title' },
    html('thead', { role: 'rowgroup' }, row({}, ...head.map(columnHeader))),
    group('With switchmaster', true),
    group('Baseline: built-in Sentinel support', false),
  );
}

function legend(lanes: readonly LaneState[]): HTMLDListElement {
  const limitOf = (kind: LaneState['kind']) =>
    formatCount(lanes.find((lane) => lane.kind === kind)?.maxPending ?? 0);
  const rate = {
    heading: 'Per second',
    meaning: `How many operations the lane starts each second. It starts none while ${limitOf('writes')} are waiting for a reply, or ${limitOf('cache')} for the cache.`,
  };
  const entries = [rate, ...columns].map(({ heading, meaning }) =>
    html('div', {}, html('dt', {}, heading), html('dd', {}, meaning)),
  );
  return html('dl', { id: 'columns' }, ...entries);
}

function laneRow(
  { name, title, description }: LaneState,
  request: (change: { enabled?: boolean; ratePerSecond?: number }) => void,
) {
  const toggle = html('input', { type: 'checkbox', role: 'switch' });
  const rate = rateInput(title);
  toggle.addEventListener('change', () => request({ enabled: toggle.checked }));
  rate.addEventListener('change', () => {
    if (rate.reportValidity()) request({ ratePerSecond: rate.valueAsNumber });
  });

  const failure = html('small', { class: 'failure' });
  const text = html(
    'span',
    { class: 'lane-label' },
    html('strong', {}, title),
    html('small', {}, ...breakable(description)),
  );
  const label = html('label', { style: `--lane: var(--lane-${name})` }, toggle, text);
  const cells = columns.map(({ key, heading }) => cell({ 'data-label': heading, 'data-key': key }, ''));
  const element = row(
    { 'data-lane': name },
    html('th', { role: 'rowheader', scope: 'row' }, label, failure),
    cell({ 'data-label': 'Per second' }, rate),
    ...cells,
  );

  return {
    element,
    update(lane: LaneState, period: Period, verdict: Verdict) {
      const { enabled, ratePerSecond } = lane;
      const totals = totalsOf(lane, period, verdict);
      toggle.checked = enabled;
      element.classList.toggle('off', !enabled);
      setText(failure, formatConnection(lane) || formatFailure(totals));
      // Do not overwrite the field while the user is typing.
      if (document.activeElement !== rate) rate.value = String(ratePerSecond);
      columns.forEach((column, i) => {
        const box = cells[i];
        if (!box) return;
        setText(box, cellText(column, lane, period, verdict));
        box.classList.toggle('bad', column.isProblem === true && totals[column.key] > 0);
      });
    },
    enable(connected: boolean) {
      toggle.disabled = !connected;
      rate.disabled = !connected;
    },
  };
}

/** Browsers do not break a line after the slash of a package name. */
function breakable(text: string): (Node | string)[] {
  return text.split(/(?<=\/)/).flatMap((part) => [part, html('wbr')]);
}

function rateInput(lane: string) {
  const limits = { min: 1, max: 1000, step: 1, required: true };
  const rate = html('input', { type: 'number', ...limits, inputmode: 'numeric' });
  rate.setAttribute('aria-label', `Operations per second for ${lane}`);
  return rate;
}

/** Explicit roles, because rows are `display: block` on phones and would lose their table semantics. */
function row(attributes: Attributes, ...cells: Node[]): HTMLTableRowElement {
  return html('tr', { role: 'row', ...attributes }, ...cells);
}

function cell(attributes: Attributes, content: Node | string): HTMLTableCellElement {
  return html('td', { role: 'cell', ...attributes }, content);
}

function columnHeader(heading: string): HTMLTableCellElement {
  return html('th', { role: 'columnheader', scope: 'col' }, heading);
}
