import { execFileSync } from 'node:child_process';
import {
  appendFileSync,
  cpSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import * as current from './kinds.ts';

/*
 * Tells a regression from a finding that a release has too. Any change to core shifts the timing of a history, so one replay
 * proves nothing. Both versions run it with many inner seeds, under this commit's judge.
 */

type Model = Pick<typeof current, 'replay' | 'search'>;

const root = join(import.meta.dirname, '../..');
const lastPreReleaseBuild = '0cce701da5660afff6f0c4a54df5316137a2236f';
const replays = 300;
/** Bounds the time that a bug in most histories takes. */
const maxRegressions = 3;

function git(...args: string[]): Buffer {
  return execFileSync('git', args, { cwd: root, maxBuffer: Infinity, stdio: 'pipe' });
}

function lastRelease(): string {
  const manifest = readFileSync(join(root, 'packages/core/package.json'), 'utf8');
  if ((JSON.parse(manifest) as { version: string }).version === '0.0.0') return lastPreReleaseBuild;
  return String(git('describe', '--tags', '--abbrev=0', '--match=@switchmaster/core@*')).trim();
}

/** Loads a copy of this model with the core of the last release. */
export async function loadRelease(): Promise<Model & { readonly name: string }> {
  const copy = mkdtempSync(join(tmpdir(), 'switchmaster-model-'));
  try {
    const name = lastRelease();
    writeCopy(copy, name);
    const url = pathToFileURL(join(copy, 'test/model/kinds.ts'));
    const model = (await import(url.href)) as Model;
    // A release that fails every history would excuse every finding.
    const findings: current.Finding[] = [];
    await model.search('planned', { runs: 3, seed: 1, onFinding: (finding) => findings.push(finding) });
    if (findings.length > 1) throw new Error('It fails most histories.', { cause: findings[0]?.violation });
    return { ...model, name };
  } catch (cause) {
    const hint = 'Fetch all commits and tags, and check that the model uses only names that the release has.';
    throw new Error(`The last release could not be loaded. ${hint}`, { cause });
  } finally {
    rmSync(copy, { recursive: true });
  }
}

/** The release's files overwrite this commit's, so that the judge can still import a file that is new or has moved. */
function writeCopy(copy: string, release: string): void {
  for (const path of ['tsconfig.base.json', 'packages/core/package.json', 'packages/core/src', 'test/model'])
    cpSync(join(root, path), join(copy, path), { recursive: true, filter: isSource });
  for (const path of ['node_modules', 'test/model/node_modules'])
    symlinkSync(join(root, path), join(copy, path));
  const sources = 'test/model/client/sources.ts';
  // That build has the model in core's folder.
  const released = release === lastPreReleaseBuild ? `packages/core/${sources}` : sources;
  const input = git('archive', release, 'packages/core/src', released);
  execFileSync('tar', ['-xf', '-'], { cwd: copy, input });
  if (released !== sources) writeFileSync(join(copy, sources), `export * from '../../../${released}';`);
}

export function isSource(path: string): boolean {
  return basename(path) !== 'node_modules';
}

/** Whether the counts differ by more than three standard deviations, as equal rates do about once in 700 times. */
export function isClearlyWorse(failures: number, releaseFailures: number): boolean {
  return failures - releaseFailures > 3 * Math.sqrt(failures + releaseFailures);
}

/** Counts only the finding's invariant, so that another bug of the release cannot hide it. */
async function countFailures(model: Model, { kind, history, violation }: current.Finding): Promise<number> {
  const [invariant = ''] = violation.message.split(':');
  let failures = 0;
  for (let seed = 1; seed <= replays; seed++)
    if ((await model.replay(kind, { ...history, seed })).violation?.message.startsWith(invariant)) failures++;
  return failures;
}

/** Lists the findings, and returns whether one of them is a regression. */
export async function compareWithRelease(findings: readonly current.Finding[]): Promise<boolean> {
  const release = await loadRelease();
  let regressions = 0;
  for (const [index, finding] of findings.entries()) {
    if (regressions === maxRegressions) {
      report(`- ${findings.length - index} more findings of the kind \`${finding.kind}\` were not compared.`);
      break;
    }
    const [now, before] = [await countFailures(current, finding), await countFailures(release, finding)];
    const isRegression = isClearlyWorse(now, before);
    if (isRegression) regressions++;
    report(
      `- ${isRegression ? '**Regression**' : 'Not clearly worse'}: ${finding.violation.message}`,
      `  Of ${replays} replays, ${now} fail on this commit and ${before} on \`${release.name}\`.`,
      `  \`npx --yes pnpm@12 model --kind ${finding.kind} --history '${JSON.stringify(finding.history)}'\``,
    );
  }
  return regressions > 0;
}

function report(...lines: string[]): void {
  const text = `${lines.join('\n')}\n`;
  const summary = process.env['GITHUB_STEP_SUMMARY'];
  process.stdout.write(text);
  if (summary) appendFileSync(summary, text);
}
