import { execFile, execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { isClearlyWorse, isSource } from './compare.ts';

test.each([
  [0, 0, false],
  [6, 3, false],
  [9, 0, false],
  [10, 0, true],
  [90, 30, true],
  [160, 140, false],
  [0, 300, false],
])('%i failures against %i are clearly worse: %s', (failures, releaseFailures, expected) => {
  expect(isClearlyWorse(failures, releaseFailures)).toBe(expected);
});

// These tests have their own repository, so that they also pass in a shallow clone.
describe('--against-release', { timeout: 240_000 }, () => {
  const root = join(import.meta.dirname, '../..');
  let copy: string;

  beforeEach(() => {
    copy = mkdtempSync(join(tmpdir(), 'switchmaster-compare-'));
    for (const path of ['tsconfig.base.json', 'packages/core/src', 'test/model'])
      cpSync(join(root, path), join(copy, path), { recursive: true, filter: isSource });
    for (const path of ['node_modules', 'test/model/node_modules'])
      symlinkSync(join(root, path), join(copy, path));
    writeFileSync(join(copy, 'packages/core/package.json'), '{ "type": "module", "version": "1.0.0" }');
    git('init');
  });

  afterEach(() => rmSync(copy, { recursive: true }));

  function git(...args: string[]): void {
    const env = { PATH: process.env['PATH'] };
    const user = ['-c', 'user.name=test', '-c', 'user.email=test@example.invalid'];
    execFileSync('git', [...user, ...args], { cwd: copy, env, stdio: 'pipe' });
  }

  function release(version: string): void {
    git('add', 'packages', 'test');
    git('commit', '--message', version);
    git('tag', `@switchmaster/core@${version}`);
  }

  function edit(file: string, from: string, to: string): void {
    const path = join(copy, 'packages/core/src', file);
    const source = readFileSync(path, 'utf8');
    expect(source).toContain(from);
    writeFileSync(path, source.replace(from, to));
  }

  /** Violates an invariant at the start of each `fuzz` history. */
  function plantBug(): void {
    edit('resolver/followers.ts', 'this.#followers.add(member);', "$& follower.release('timeout');");
  }

  function search(): Promise<{ code: unknown; errors: string; summary: string }> {
    const file = join(copy, 'summary.md');
    writeFileSync(file, '');
    const args = 'test/model/main.ts --against-release --kind fuzz --runs 5';
    const options = { cwd: copy, env: { ...process.env, GITHUB_STEP_SUMMARY: file } };
    return new Promise((resolve) => {
      execFile(process.execPath, args.split(' '), options, (error, _, errors) =>
        resolve({ code: error ? error.code : 0, errors, summary: readFileSync(file, 'utf8') }),
      );
    });
  }

  test('fails for a bug that the release does not have', async () => {
    release('1.0.0');
    plantBug();
    const { code, summary } = await search();
    expect(summary).toMatch(/\*\*Regression\*\*: calls in order.*\n.* 300 fail on this commit and 0 on/);
    expect(summary).toContain('2 more findings');
    expect(code).toBe(1);
  });

  test('continues after a finding that the last release has too, and lists each with its command', async () => {
    release('0.9.0');
    plantBug();
    release('1.0.0');
    const { code, summary } = await search();
    const listed = summary.match(
      /and 300 on `@switchmaster\/core@1.0.0`.\n.* model --kind fuzz --history '/g,
    );
    expect(listed).toHaveLength(5);
    expect(code).toBe(0);
  });

  test('fails if the release is missing', async () => {
    const { code, errors } = await search();
    expect(errors).toContain('could not be loaded');
    expect(code).toBe(1);
  });

  test('fails if the release loads, but cannot run', async () => {
    edit('topology/decisions.ts', 'return [decide(', 'return [missing(');
    release('1.0.0');
    edit('topology/decisions.ts', 'return [missing(', 'return [decide(');
    const { code, errors } = await search();
    expect(errors).toContain('fails most histories');
    expect(code).toBe(1);
  });
});
