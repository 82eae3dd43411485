import { describe, expect, test } from 'vitest';
import { wrapRetryHooks, type RetryPolicy, type RetryHooks } from '../src/connector/retry-hooks.ts';

/** Calls the user's hooks and records their results. */
class RecordingPolicy implements RetryPolicy {
  readonly results: unknown[] = [];

  nextDelay(userHook: () => number | void | null): number | void | null {
    const delayMs = userHook();
    this.results.push(delayMs);
    return delayMs;
  }

  reconnects(_error: Error, userHook: () => boolean | 1 | 2): boolean | 1 | 2 {
    const result = userHook();
    this.results.push(result);
    return result;
  }
}

function wrapped(hooks: RetryHooks): { options: RetryHooks; policy: RecordingPolicy } {
  const [options, policy] = [{ ...hooks }, new RecordingPolicy()];
  wrapRetryHooks(options, policy);
  return { options, policy };
}

describe("a client's retry hooks", () => {
  test('are wrapped once, and use the policy of the client whose options they are called on', () => {
    const retryStrategy = (times: number): number => times * 10;
    const [one, other] = [wrapped({ retryStrategy }), wrapped({ retryStrategy })];
    expect(one.options.retryStrategy).toBe(other.options.retryStrategy);
    expect(other.options.retryStrategy?.(7)).toBe(70);
    expect([one.policy.results, other.policy.results]).toEqual([[], [70]]);
  });

  test('are not wrapped again for a duplicate, which has its own policy', () => {
    const original = wrapped({ retryStrategy: () => 1, reconnectOnError: () => 2 });
    const duplicate = wrapped(original.options);
    expect(duplicate.options).toEqual(original.options);
    duplicate.options.retryStrategy?.(1);
    duplicate.options.reconnectOnError?.(new Error('ODD'));
    expect([original.policy.results, duplicate.policy.results]).toEqual([[], [1, 2]]);
  });

  test('are called with the options as `this`', () => {
    const seen: unknown[] = [];
    const { options } = wrapped({
      retryStrategy(this: RetryHooks) {
        seen.push(this);
      },
    });
    options.retryStrategy?.(1);
    expect(seen).toEqual([options]);
    expect(seen[0]).toBe(options);
  });

  test.each([undefined, null])('that are %s neither retry nor reconnect', (none) => {
    const { options } = wrapped({ retryStrategy: none, reconnectOnError: none });
    expect(options.retryStrategy?.(1)).toBeUndefined();
    expect(options.reconnectOnError?.(new Error('ODD'))).toBe(false);
  });

  test("behave like the user's own in options that were copied to a plain client", () => {
    const { options, policy } = wrapped({ retryStrategy: () => 5 });
    const copied = { ...options };
    expect(copied.retryStrategy?.(1)).toBe(5);
    expect(policy.results).toEqual([]);
  });
});
