import { readFile } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { renderManual } from '../scripts/manual.ts';

it('docs/cli.md matches --help (regenerate it with "pnpm --filter switchmaster run manual")', async () => {
  const written = await readFile(new URL('../../../docs/cli.md', import.meta.url), 'utf8');
  expect(written).toBe(await renderManual());
});
