import type { FaultReport, SentinelEventMessage, Topology } from '../src/page/messages.ts';
import type { Model } from './model.ts';
import { html, setText } from './dom.ts';
import { formatTime, shortAddress } from './format.ts';

/** The log of sentinel events and faults, newest first. While paused, it only counts new entries. */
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
    setText(pause, paused ? `Resume${waiting > 0 ? ` (${waiting} new)` : ''}` : 'Pause');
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
  const time = html('time', { datetime: new Date(entry.at).toISOString() }, formatTime(entry.at));
  if (entry.type === 'fault') {
    const title = faults.find(({ name }) => name === entry.fault)?.title ?? entry.fault;
    const text = [entry.targets.map(shortAddress).join(' '), entry.state, entry.reason ?? '']
      .filter(Boolean)
      .join(' ');
    return html('li', { class: 'pressed' }, time, html('b', {}, title), ' ', text);
  }
  const number = sentinels.findIndex(({ address }) => address === entry.sentinel) + 1;
  const source = html('span', { title: entry.sentinel }, `S${number}`);
  return html('li', {}, time, source, html('code', {}, entry.channel), ' ', abbreviate(entry.message));
}

/** Removes `127.0.0.1` from a message and abbreviates run IDs. */
function abbreviate(message: string): string {
  return message
    .replaceAll(/\b([0-9a-f]{8})[0-9a-f]{32}\b/g, '$1…')
    .replaceAll(/127\.0\.0\.1 (?=\d+\b)/g, ':')
    .replaceAll(/\b127\.0\.0\.1:/g, ':');
}
