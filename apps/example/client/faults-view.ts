import type { FaultName, FaultOffer } from '../src/page/messages.ts';
import type { Model } from './model.ts';
import { inflict } from './api.ts';
import { html, setText } from './dom.ts';

const hint = 'A grey button says here why it cannot be pressed now.';

/** A button for each fault and each repair. A grey one can be reached and pressed, and gives its reason. */
export function faultsView(host: HTMLElement): { render(model: Model, connected: boolean): void } {
  const note = html('p', { class: 'note', role: 'status' }, hint);
  const buttons: Map<FaultName, HTMLButtonElement> = new Map();
  const obstacles: Map<FaultName, string | undefined> = new Map();
  /** The grey button whose reason the note shows. */
  let explained: FaultName | undefined;

  const say = (text: string) => {
    setText(note, text);
    note.scrollIntoView({ block: 'nearest' });
  };

  const press = async ({ name, title }: FaultOffer) => {
    const obstacle = obstacles.get(name);
    explained = obstacle === undefined ? undefined : name;
    if (obstacle !== undefined) return say(obstacle);
    setText(note, hint);
    try {
      await inflict(name);
    } catch (error) {
      say(`${title}: ${error instanceof Error ? error.message : String(error)}`);
    }
  };

  const build = (offers: readonly FaultOffer[]) => {
    for (const offer of offers) {
      const button = html(
        'button',
        { type: 'button', title: offer.description, 'data-fault': offer.name },
        offer.title,
      );
      button.addEventListener('click', () => void press(offer));
      buttons.set(offer.name, button);
    }
    const members = (repair: boolean) =>
      offers.filter((offer) => offer.repair === repair).flatMap(({ name }) => buttons.get(name) ?? []);
    host.replaceChildren(note, group('Break', 'break', members(false)), group('Mend', 'mend', members(true)));
  };

  return {
    render({ faults, topology, running }, connected) {
      if (buttons.size === 0) build(faults);
      // The application breaks and mends one thing at a time.
      const underWay = faults.find(({ name }) => running.some(({ fault }) => fault === name));
      for (const [name, button] of buttons) {
        const now = underWay ? `'${underWay.title}' is under way.` : topology.obstacles[name];
        const obstacle = connected ? now : 'The application is not connected.';
        obstacles.set(name, obstacle);
        button.setAttribute('aria-disabled', String(obstacle !== undefined));
        button.setAttribute('aria-busy', String(underWay?.name === name));
      }
      if (explained === undefined) return;
      const reason = obstacles.get(explained);
      setText(note, reason ?? hint);
      if (reason === undefined) explained = undefined;
    },
  };
}

function group(label: string, kind: 'break' | 'mend', buttons: readonly HTMLButtonElement[]) {
  return html('div', { class: `buttons ${kind}`, role: 'group', 'aria-label': label }, ...buttons);
}
