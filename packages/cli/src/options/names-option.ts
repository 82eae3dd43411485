import { Option } from 'commander';

/** A name such as `quorum`, and its description. */
export interface Named {
  readonly name: string;
  readonly summary: string;
}

/** An option that takes comma-separated names, each of which shells can complete. */
export class NamesOption extends Option {
  readonly known: readonly Named[];

  constructor(flags: string, description: string, known: readonly Named[]) {
    super(flags, description);
    this.known = known;
  }
}

/** Completes a comma-separated list with each name that it does not contain yet. The shell filters by prefix. */
export function completeNames(word: string, known: readonly Named[]): Named[] {
  const typed = word.split(',').slice(0, -1);
  return known
    .filter(({ name }) => !typed.includes(name))
    .map(({ name, summary }) => ({ name: [...typed, name].join(','), summary }));
}
