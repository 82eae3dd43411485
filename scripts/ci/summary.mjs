// node scripts/ci/summary.mjs FOLDER: prints the last lines of .ci/run, and fails if a step or a test has failed.
// FOLDER/steps has the name and the exit code of each step. FOLDER/NAME.json is the report of a step that runs Vitest.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const folder = process.argv[2];
const lines = readFileSync(join(folder, 'steps'), 'utf8').trim().split('\n');
const steps = lines.map((line) => countStep(...line.split(' ')));
const failedNames = steps.filter(({ failed }) => failed > 0).map(({ name }) => name);
const total = (key) => steps.reduce((sum, step) => sum + step[key], 0);

console.log(failedNames.length > 0 ? `\nfailed: ${failedNames.join(' ')}` : '');
console.log(`${total('passed')} passed, ${total('failed')} failed`);
process.exitCode = failedNames.length > 0 ? 1 : 0;

function countStep(name, exitCode) {
  const failed = exitCode === '0' ? 0 : 1;
  const report = join(folder, `${name}.json`);
  if (!existsSync(report)) return { name, passed: 1 - failed, failed };
  const tests = countTests(report);
  return { name, passed: tests.passed, failed: Math.max(failed, tests.failed) };
}

function countTests(file) {
  try {
    const { testResults, numPassedTests, numFailedTests, success } = JSON.parse(readFileSync(file, 'utf8'));
    const hasFailed = ({ status }) => status === 'failed';
    // A file that could not be loaded has no tests to count, but is still a failure.
    const broken = testResults.filter(
      (result) => hasFailed(result) && !result.assertionResults.some(hasFailed),
    );
    return { passed: numPassedTests, failed: Math.max(numFailedTests + broken.length, success ? 0 : 1) };
  } catch (error) {
    console.error(`no test report: ${error.message}`);
    return { passed: 0, failed: 1 };
  }
}
