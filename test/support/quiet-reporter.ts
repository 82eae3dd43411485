import {
  DefaultReporter,
  type TestCase,
  type TestModule,
  type TestModuleState,
  type TestSpecification,
} from 'vitest/node';

const filesPerLine = 25;

/** Prints progress, failures with their console output, and the summary. */
export default class QuietReporter extends DefaultReporter {
  #total = 0;
  #finished = 0;

  constructor() {
    super({ silent: 'passed-only' });
  }

  override onTestRunStart(files: readonly TestSpecification[]): void {
    super.onTestRunStart(files);
    this.#total = files.length;
    this.#finished = 0;
  }

  protected override printTestModule(file: TestModule): void {
    if (file.state() === 'failed') super.printTestModule(file);
    this.#finished += 1;
    // In a terminal, Vitest shows the progress itself.
    if (!this.isTTY && (this.#finished % filesPerLine === 1 || this.#finished === this.#total))
      this.log(` ${this.#finished} of ${this.#total} files`);
  }

  protected override printTestCase(state: TestModuleState, test: TestCase): void {
    if (test.result().state === 'failed') super.printTestCase(state, test);
  }
}
