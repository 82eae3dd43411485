import { expect, test } from 'vitest';
import { CircuitBreaker, type BreakerOptions, type Outcome } from './circuit-breaker.ts';

const [s, t, f] = ['success', 'timeout', 'failure'] as const;

// A number lets that many milliseconds pass.
test.each<[string, BreakerOptions, (Outcome | number)[], allows: boolean]>([
  ['too few errors', {}, [f], true],
  ['enough errors', {}, [f, f], false],
  ['a low error rate', {}, [s, s, s, f, f], true],
  ['errors within the window', {}, [f, 9000, f], false],
  ['errors outside the window', {}, [f, 10_000, f], true],
  ['timeouts', {}, [t, t], true],
  ['counted timeouts', { countTimeouts: true }, [t, t], false],
  ['a late success', {}, [f, f, s], false],
  ['the open timeout has passed', {}, [f, f, 5000], true],
  ['a probe fails', {}, [f, f, 5000, s, s, f], false],
  ['three probes succeed', {}, [f, f, 5000, s, s, s, f], true],
])('%s', (_, options, steps, allows) => {
  const breaker = new CircuitBreaker({ minErrors: 2, ...options });
  let now = 0;
  for (const step of steps) {
    if (typeof step === 'number') breaker.allows((now += step));
    else breaker.record(step, now);
  }
  expect(breaker.allows(now)).toBe(allows);
});
