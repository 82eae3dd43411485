import { Option } from 'commander';

/** A name such as `quorum`, and its description. */
export interface Named {
  readonly name: string;
  readonly summary: string;
}

/** An option that takes names, separated by commas. Shells complete each of them. */
export class NamesOption extends Option {
  readonly known: readonly Named[];

  constructor(flags: string, description: string, known: readonly Named[]) {
    super(flags, description);
    this.known = known;
  }
}

/** The completions of a word: the names before its last comma, and one more name. The shell filters them. */
export function completeNames(word: string, known: readonly Named[]): Named[] {
  const typed = word.split(',').slice(0, -1);
  return known
    .filter(({ name }) => !typed.includes(name))
    .map(({ name, summary }) => ({ name: [...typed, name].join(','), summary }));
}
