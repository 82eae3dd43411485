/* Records why a test was retried after an event-loop stall. `retry-reporter.ts` prints the reasons. */
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import type { StallRetry } from '@switchmaster/testing';
import { afterAll, TestRunner } from 'vitest';

declare module 'vitest' {
  interface TaskMeta {
    retryReasons?: string[];
  }
}

const channel = 'switchmaster:testing:repeat';

function record(message: unknown): void {
  const { error, stalledMs } = message as StallRetry;
  const [failure] = String(error).split('\n', 1);
  const test = TestRunner.getCurrentTest();
  if (test) (test.meta.retryReasons ??= []).push(`the event loop stalled for ${stalledMs} ms: ${failure}`);
}

// Vitest runs this setup file once per test file, and so several times in one process.
subscribe(channel, record);
afterAll(() => void unsubscribe(channel, record));
