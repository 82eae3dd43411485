import { createHook } from 'node:async_hooks';
import { eventually } from '@switchmaster/testing';
import { afterAll, beforeEach, expect, type TestContext } from 'vitest';

/** Longer than the tests' command timeouts of 20 s, whose timers may run out after a client has closed. */
const timeoutMs = 45_000;

/**
 * By package, the test that has leaked in this process. A leaked client keeps creating sockets and timers, which would fail
 * every later test, also in other files.
 */
const leakingTests = new Map<string, TestContext['task']>();

/** Fails the first test of the calling file that leaks a socket or timer created by the package, including unref'd ones. */
export function assertNoLeaksOf(packageFolder: string): void {
  const made = new Map<Resource, Error>();
  // A `destroy` hook would make Node.js track every promise, which is slow.
  const hook = createHook({
    init(_, type, __, resource: Resource) {
      if (type !== 'Timeout' && type !== 'TCPWRAP') return;
      const limit = Error.stackTraceLimit;
      Error.stackTraceLimit = 50;
      made.set(resource, new Error(type));
      Error.stackTraceLimit = limit;
    },
  }).enable();
  const leaks = (): string[] =>
    [...made].flatMap(([resource, where]) => (isOpen(resource) ? createdBy(packageFolder, where) : []));
  const check = async ({ task }: TestContext): Promise<void> => {
    try {
      // If that test has passed in a retry, no leak has been reported yet.
      if (leakingTests.get(packageFolder)?.result?.state === 'fail') return;
      await eventually(() => expect(leaks().join('\n')).toBe(''), { timeoutMs });
    } catch (error) {
      leakingTests.set(packageFolder, task);
      throw error;
    } finally {
      made.clear();
    }
  };
  // The first callback runs last: after `afterEach()`, and after the test's own `onTestFinished()`.
  beforeEach(({ onTestFinished }) => onTestFinished(check));
  afterAll(() => void hook.disable());
}

/** A timer, or the handle of a socket. */
interface Resource {
  readonly _destroyed?: boolean;
  readonly fd?: number;
}

function isOpen({ _destroyed: isOver, fd = -1 }: Resource): boolean {
  return isOver === false || fd >= 0;
}

/**
 * Stacks are formatted lazily, because that is 100 times slower than capturing them and most resources close in time.
 */
function createdBy(packageFolder: string, { message, stack = '' }: Error): string[] {
  const frames = stack.split('\n').filter((line) => line.includes(`/packages/${packageFolder}/src/`));
  return frames.length === 0 ? [] : [message, ...frames.slice(0, 3)];
}
