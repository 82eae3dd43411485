import { html } from './dom.ts';

/** A choice between a few values, side by side. The browser remembers it. */
export function segments<Value extends string>(
  fieldset: HTMLElement,
  choices: readonly { value: Value; label: string }[],
  initial: NoInfer<Value>,
  onChoose: (value: Value) => void,
) {
  const name = fieldset.id;
  const remembered = recall(name);
  const chosen = choices.find(({ value }) => value === remembered)?.value ?? initial;
  for (const { value, label } of choices) {
    const input = html('input', { type: 'radio', name, value, checked: value === chosen });
    input.addEventListener('change', () => {
      remember(name, value);
      onChoose(value);
    });
    fieldset.append(html('label', {}, input, html('span', {}, label)));
  }
  onChoose(chosen);
}

function recall(name: string): string | null {
  try {
    return localStorage.getItem(name);
  } catch {
    // Some browsers refuse access. Then the choice is not remembered.
    return null;
  }
}

function remember(name: string, value: string) {
  try {
    localStorage.setItem(name, value);
  } catch {
    // The browser refuses access to its storage.
  }
}
