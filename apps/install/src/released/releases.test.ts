import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readReleases } from './releases.ts';

test.each(['0.1.0', '1.0.0-rc.1'])('reads a folder %s beside the existing ones', (version) => {
  const frozen = mkdtempSync(join(tmpdir(), 'switchmaster-frozen-'));
  onTestFinished(() => rmSync(frozen, { recursive: true }));
  cpSync(new URL('../../released', import.meta.url), frozen, { recursive: true });
  const exports = { '@switchmaster/core': { values: 'newFunction', types: 'NewType' } };
  const code = 'console.log(1); // 1\n';
  mkdirSync(join(frozen, version), { recursive: true });
  writeFileSync(join(frozen, version, 'exports.json'), JSON.stringify(exports));
  writeFileSync(join(frozen, version, 'examples.md'), `## New\n\n\`\`\`ts\n${code}\`\`\`\n`);

  const releases = readReleases(frozen);

  expect(releases.map((release) => release.version)).toContain('0.0.0');
  expect(releases).toContainEqual({
    version,
    exports,
    examples: [{ heading: 'New', code, expectedOutput: ['1'] }],
  });
});
