import type { FaultReport, SentinelEventMessage, Topology } from '../src/page/messages.ts';
import type { Model } from './model.ts';
import { html, setText } from './dom.ts';
import { clock, short } from './format.ts';

/** The events of the sentinels and the pressed buttons, the latest first. A paused log only counts new events. */
export function logView(host: HTMLElement, pause: HTMLElement): { render(model: Model): void } {
  const list = html('ol');
  host.append(list);
  let drawn: Model['log'] = [];
  let latest: Model | undefined;
  let paused = false;

  const draw = () => {
    if (!latest) return;
    const { log, topology, faults } = latest;
    const known = new Set(drawn);
    const added = log.filter((entry) => !known.has(entry));
    // After a reconnect, all lines are new.
    if (added.length === log.length) list.replaceChildren();
    for (const entry of added) list.prepend(line(entry, topology, faults));
    while (list.childElementCount > log.length) list.lastElementChild?.remove();
    drawn = log;
  };

  const label = () => {
    const known = new Set(drawn);
    const waiting = paused ? (latest?.log.filter((entry) => !known.has(entry)).length ?? 0) : 0;
    setText(pause, paused ? `Go on${waiting > 0 ? ` (${waiting} new)` : ''}` : 'Pause');
  };

  pause.addEventListener('click', () => {
    paused = !paused;
    pause.setAttribute('aria-pressed', String(paused));
    if (!paused) draw();
    label();
  });

  return {
    render(model) {
      if (model.log === latest?.log) return;
      latest = model;
      if (!paused) draw();
      label();
    },
  };
}

function line(
  entry: SentinelEventMessage | FaultReport,
  { sentinels }: Topology,
  faults: Model['faults'],
): HTMLLIElement {
  const time = html('time', { datetime: new Date(entry.at).toISOString() }, clock(entry.at));
  if (entry.type === 'fault') {
    const title = faults.find(({ name }) => name === entry.fault)?.title ?? entry.fault;
    const what = [entry.targets.map(short).join(' '), entry.state, entry.reason ?? '']
      .filter(Boolean)
      .join(' ');
    return html('li', { class: 'pressed' }, time, html('b', {}, title), ' ', what);
  }
  const number = sentinels.findIndex(({ address }) => address === entry.sentinel) + 1;
  const who = html('span', { title: entry.sentinel }, `S${number}`);
  return html('li', {}, time, who, html('code', {}, entry.channel), ' ', brief(entry.message));
}

/** Leaves the local host out of a message, and shortens run ids. */
function brief(message: string): string {
  return message
    .replaceAll(/\b([0-9a-f]{8})[0-9a-f]{32}\b/g, '$1…')
    .replaceAll(/127\.0\.0\.1 (?=\d+\b)/g, ':')
    .replaceAll(/\b127\.0\.0\.1:/g, ':');
}
