import type { LaneName, LaneState, Totals } from '../src/page/messages.ts';
import type { Model } from './model.ts';
import { setLane } from './api.ts';
import { type Attributes, html, setText } from './dom.ts';
import { formatCount, formatDowntime, formatFailure } from './format.ts';

export type Period = 'sinceFault' | 'totals';

/** The numeric columns. */
const columns: readonly {
  key: keyof Totals;
  heading: string;
  meaning: string;
  /** `isVerifying`: the last fault has no result yet. */
  format(totals: Totals, isVerifying: boolean): string;
  bad(totals: Totals): boolean;
}[] = [
  {
    key: 'acknowledged',
    heading: 'Acknowledged',
    meaning: 'The client reported success.',
    format: (totals) => formatCount(totals.acknowledged),
    bad: () => false,
  },
  {
    key: 'unverified',
    heading: 'Unverified',
    meaning: 'Acknowledged, but not yet looked up on the master.',
    format: (totals) => formatCount(totals.unverified),
    bad: () => false,
  },
  {
    key: 'lost',
    heading: 'Lost',
    meaning:
      'Acknowledged, but missing on the master. For the cache: an outdated read, or a set() that a planned failover has dropped.',
    format: ({ lost }, isVerifying) => (isVerifying && lost === 0 ? 'pending' : formatCount(lost)),
    bad: (totals) => totals.lost > 0,
  },
  {
    key: 'failed',
    heading: 'Failed',
    meaning: 'The client reported an error. The write may or may not have run.',
    format: (totals) => formatCount(totals.failed),
    bad: (totals) => totals.failed > 0,
  },
  {
    key: 'hung',
    heading: 'Hung',
    meaning: 'No reply for more than five seconds.',
    format: (totals) => formatCount(totals.hung),
    bad: (totals) => totals.hung > 0,
  },
  {
    key: 'longestGapMs',
    heading: 'Downtime',
    meaning: 'The longest time without an acknowledged write. Lost writes do not count.',
    // Until its losses are known, a client that writes to the old master seems to have the least downtime.
    format: ({ longestGapMs }, isVerifying) => (isVerifying ? 'pending' : formatDowntime(longestGapMs)),
    bad: () => false,
  },
];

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
  let shown: readonly LaneState[] = [];
  /** The lanes whose result is not known yet. */
  let verifying: readonly LaneName[] = [];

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
    host.replaceChildren(table(lanes, rows), note, legend());
  };

  const update = () => {
    for (const lane of shown) rows.get(lane.name)?.update(lane, lane[period], verifying.includes(lane.name));
  };

  return {
    render({ lanes, verdict }, connected) {
      if (rows.size === 0) build(lanes);
      shown = lanes;
      const isOpen = verdict.state === 'failing-over' || verdict.state === 'checking';
      verifying = isOpen ? verdict.incident.lanes : [];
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

function legend(): HTMLDListElement {
  const rate = { heading: 'Per second', meaning: 'How many operations the lane starts each second.' };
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
    html('small', {}, description),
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
    update({ enabled, ratePerSecond }: LaneState, totals: Totals, isVerifying: boolean) {
      toggle.checked = enabled;
      element.classList.toggle('off', !enabled);
      setText(failure, formatFailure(totals));
      // Do not overwrite the field while the user is typing.
      if (document.activeElement !== rate) rate.value = String(ratePerSecond);
      columns.forEach((column, i) => {
        const box = cells[i];
        if (!box) return;
        setText(box, column.format(totals, isVerifying));
        box.classList.toggle('bad', column.bad(totals));
      });
    },
    enable(connected: boolean) {
      toggle.disabled = !connected;
      rate.disabled = !connected;
    },
  };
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
