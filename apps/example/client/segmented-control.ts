import { html } from './dom.ts';

/** A segmented control. The selection is saved in `localStorage`. */
export function segmentedControl<Value extends string>(
  fieldset: HTMLElement,
  choices: readonly { value: Value; label: string }[],
  initial: NoInfer<Value>,
  onChoose: (value: Value) => void,
) {
  const name = fieldset.id;
  const saved = load(name);
  const chosen = choices.find(({ value }) => value === saved)?.value ?? initial;
  for (const { value, label } of choices) {
    const input = html('input', { type: 'radio', name, value, checked: value === chosen });
    input.addEventListener('change', () => {
      save(name, value);
      onChoose(value);
    });
    fieldset.append(html('label', {}, input, html('span', {}, label)));
  }
  onChoose(chosen);
}

function load(name: string): string | null {
  try {
    return localStorage.getItem(name);
  } catch {
    // Storage may be blocked. The selection is then not saved.
    return null;
  }
}

function save(name: string, value: string) {
  try {
    localStorage.setItem(name, value);
  } catch {
    // Storage is blocked.
  }
}
