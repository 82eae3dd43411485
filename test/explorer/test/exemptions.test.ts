import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import * as failures from '../src/judge/exemptions/failures.ts';
import * as results from '../src/judge/exemptions/results.ts';

test('the documentation lists exactly the exemptions of the judge', () => {
  const page = readFileSync(new URL('../README.md', import.meta.url), 'utf8');
  const [, section = ''] = /^## Exemptions\n([^]*?)^## /m.exec(page) ?? [];

  const listed = [...section.matchAll(/^\| `(\w+)`/gm)].map(([, name]) => name);

  expect(new Set(listed)).toEqual(new Set(Object.keys({ ...failures, ...results })));
});
