import { connect, showConnection } from './connection.ts';
import { byId } from './dom.ts';
import { faultsView } from './faults-view.ts';
import type { Period } from './lane-columns.ts';
import { lanesView } from './lanes-view.ts';
import { logView } from './log-view.ts';
import { applyMessage, createModel, type Model } from './model.ts';
import { phasesView } from './phases-view.ts';
import { plotsView } from './plots-view.ts';
import { segmentedControl } from './segmented-control.ts';
import { topologyView } from './topology-view.ts';
import { verdictView } from './verdict-view.ts';

// Data flows from messages to the model to the views. Only the model stores what the application has sent.

const topology = topologyView(byId('topology'));
const log = logView(byId('log'), byId('pause'));
const verdict = verdictView(byId('verdict'));
// On a small screen, the result is out of view below the buttons.
const faults = faultsView(byId('buttons'), () => byId('verdict-title').scrollIntoView({ block: 'nearest' }));
const phases = phasesView(byId('phases'));
const plots = plotsView(byId('plots'));
const lanes = lanesView(byId('lanes'));

let model: Model | undefined;
let isLive = false;
let frame = 0;

function render() {
  frame = 0;
  if (!model) return;
  topology.render(model);
  faults.render(model, isLive);
  log.render(model);
  verdict.render(model);
  phases.render(model);
  plots.render(model);
  lanes.render(model, isLive);
}

// Render at most once per frame, and not at all while the tab is hidden.
function renderSoon() {
  frame ||= requestAnimationFrame(render);
}

const themes = [
  { value: 'system', label: 'System' },
  { value: 'light', label: 'Light' },
  { value: 'dark', label: 'Dark' },
];
segmentedControl(byId('theme'), themes, 'system', (theme) => {
  document.documentElement.dataset['theme'] = theme;
  plots.recolor();
});

const spans = [
  { value: '30', label: '30 s' },
  { value: '60', label: '1 min' },
  { value: '300', label: '5 min' },
];
// Lost writes are known only about 25 s after a planned failover, and must still be in the plots then.
segmentedControl(byId('span'), spans, '60', (seconds) => {
  plots.show(Number(seconds) * 1000);
});

const periods: readonly { value: Period; label: string }[] = [
  { value: 'sinceFault', label: 'Since last fault' },
  { value: 'totals', label: 'Total' },
];
segmentedControl(byId('since'), periods, 'sinceFault', (period) => {
  lanes.count(period);
});
matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => plots.recolor());

showConnection('connecting');
connect('/api/events', {
  onMessage(message) {
    if (!isLive) showConnection('live');
    isLive = true;
    if (message.type === 'snapshot') model = createModel(message);
    else if (model) model = applyMessage(model, message);
    renderSoon();
  },
  onLoss() {
    showConnection('lost');
    isLive = false;
    renderSoon();
  },
});
