// Refuses a release while a step of the procedure in CONTRIBUTING.md is missing.
// With --before-version, it checks only the steps that come before `pnpm run version`.

import { readdirSync, readFileSync } from 'node:fs';

const root = new URL('../..', import.meta.url);
const { repository, published } = JSON.parse(readFileSync(new URL('package.json', root), 'utf8'));
const hasChangesets = readdirSync(new URL('.changeset', root)).some((name) => name.endsWith('.md'));

const problems = [
  !repository?.url && 'Set `repository` in the root package.json, as { "type": "git", "url": "…" }.',
  !published && 'Set `published` to true in the root package.json.',
  hasChangesets && !process.argv.includes('--before-version') && 'Run `pnpm run version`, and commit.',
].filter(Boolean);

if (problems.length > 0) {
  process.stderr.write(`Not ready for a release:\n${problems.map((problem) => `- ${problem}\n`).join('')}`);
  process.exitCode = 1;
}
