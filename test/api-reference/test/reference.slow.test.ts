import { join } from 'node:path';
import { expect, test } from 'vitest';
import { publicEntries, readReference } from '../src/reference.ts';

test('every public export has JSDoc, and main functions come first', { timeout: 300_000 }, async () => {
  const entries = publicEntries();
  expect([...entries.values()]).toEqual(
    expect.arrayContaining(['@switchmaster/core', '@switchmaster/core/adapter', '@switchmaster/nestjs']),
  );
  // The fixture shows that the check finds missing JSDoc.
  entries.set(join(import.meta.dirname, 'fixture.ts'), 'fixture');
  const { undocumented, pages } = await readReference(entries);
  expect(undocumented.toSorted()).toEqual(['fixture', 'fixture: Undocumented', 'fixture: undocumented']);
  const core = pages.get('@switchmaster/core');
  expect(core?.slice(0, 3)).toEqual(['createResolver', 'createFailoverStream', 'createClientFactory']);
});
