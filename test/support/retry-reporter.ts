import type { Reporter, TestCase } from 'vitest/node';

/** Prints how many tests were retried after an event-loop stall, and the reason for each. */
export default class RetryReporter implements Reporter {
  #retried = 0;

  onTestCaseResult(test: TestCase): void {
    const { retryReasons = [] } = test.meta();
    for (const reason of retryReasons) process.stdout.write(`   ↻ ${test.fullName}: retried, ${reason}\n`);
    if (retryReasons.length > 0) this.#retried += 1;
  }

  onTestRunEnd(): void {
    process.stdout.write(`     Retried  ${this.#retried} ${this.#retried === 1 ? 'test' : 'tests'}\n`);
  }
}
