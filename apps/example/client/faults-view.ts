import type { FaultName, FaultInfo } from '../src/page/messages.ts';
import type { Model } from './model.ts';
import { injectFault } from './api.ts';
import { html, setText } from './dom.ts';

const hint = 'Click a disabled button to see why it is unavailable.';

/** One button per fault and repair. A disabled button stays focusable, and shows its reason when clicked. */
export function faultsView(
  host: HTMLElement,
  onInject: () => void,
): { render(model: Model, connected: boolean): void } {
  const note = html('p', { class: 'note', role: 'status' }, hint);
  const buttons: Map<FaultName, HTMLButtonElement> = new Map();
  const obstacles: Map<FaultName, string | undefined> = new Map();
  /** The disabled button whose reason is currently shown. */
  let explained: FaultName | undefined;
  /** Changes as a fault makes progress, which outdates the error of a request. */
  let progress = '';

  const showNote = (text: string) => {
    setText(note, text);
    note.scrollIntoView({ block: 'nearest' });
  };

  const press = async ({ name, title }: FaultInfo) => {
    const obstacle = obstacles.get(name);
    explained = obstacle === undefined ? undefined : name;
    if (obstacle !== undefined) return showNote(obstacle);
    setText(note, hint);
    onInject();
    try {
      await injectFault(name);
    } catch (error) {
      showNote(`${title}: ${error instanceof Error ? error.message : String(error)}`);
    }
  };

  const build = (faults: readonly FaultInfo[]) => {
    for (const fault of faults) {
      const button = html(
        'button',
        { type: 'button', 'data-fault': fault.name },
        html('strong', {}, fault.title),
        html('small', {}, fault.description),
      );
      button.addEventListener('click', ({ detail: clicks }) => {
        // A fault can be over before the second click of a double-click.
        if (clicks <= 1) void press(fault);
      });
      buttons.set(fault.name, button);
    }
    const members = (repair: boolean) =>
      faults.filter((fault) => fault.repair === repair).flatMap(({ name }) => buttons.get(name) ?? []);
    // The note is last, so that its length cannot move the buttons.
    host.replaceChildren(
      group('Faults', 'fault', members(false)),
      group('Repairs', 'repair', members(true)),
      note,
    );
  };

  return {
    render({ faults, topology, running, verdict }, connected) {
      if (buttons.size === 0) build(faults);
      // The application runs one fault or repair at a time.
      const inProgress = faults.find(({ name }) => running.some(({ fault }) => fault === name));
      for (const [name, button] of buttons) {
        const reason = inProgress ? `'${inProgress.title}' is in progress.` : topology.obstacles[name];
        const obstacle = connected ? reason : 'Not connected to the application.';
        obstacles.set(name, obstacle);
        button.setAttribute('aria-disabled', String(obstacle !== undefined));
        button.setAttribute('aria-busy', String(inProgress?.name === name));
      }
      const before = progress;
      progress = `${inProgress?.name} ${verdict.state}`;
      if (explained === undefined && progress === before) return;
      const reason = explained && obstacles.get(explained);
      setText(note, reason ?? hint);
      if (reason === undefined) explained = undefined;
    },
  };
}

function group(label: string, kind: 'fault' | 'repair', buttons: readonly HTMLButtonElement[]) {
  return html('div', { class: `buttons ${kind}`, role: 'group', 'aria-label': label }, ...buttons);
}
