import { describe, expect, it } from 'vitest';
import { closed, step, type Breaker, type BreakerInput } from './breaker.ts';

const settings = { failures: 3, retryMs: 500, maxRetryMs: 2000 };

/**
 * Timed inputs and the expected state after each. An open breaker is shown as its cause and the time of its next retry.
 */
type History = readonly (readonly [at: number, input: BreakerInput, expected: string])[];

const histories: Record<string, History> = {
  'consecutive failures open it, and it recovers after the retry delay': [
    [0, 'failure', 'closed'],
    [1, 'failure', 'closed'],
    [2, 'failure', 'failing until 502'],
    [400, 'tick', 'failing until 502'],
    [502, 'tick', 'recovering'],
    [505, 'recovered', 'closed'],
  ],
  'a success resets the failure count': [
    [0, 'failure', 'closed'],
    [1, 'failure', 'closed'],
    [2, 'success', 'closed'],
    [3, 'failure', 'closed'],
    [4, 'failure', 'closed'],
  ],
  'each failed recovery doubles the delay, up to the maximum': [
    [0, 'lost', 'lost until 500'],
    [500, 'tick', 'recovering'],
    [1000, 'unrecovered', 'failing until 2000'],
    [2000, 'tick', 'recovering'],
    [2500, 'unrecovered', 'failing until 4500'],
    [4500, 'tick', 'recovering'],
    [5000, 'unrecovered', 'failing until 7000'],
    [7000, 'tick', 'recovering'],
    [7001, 'recovered', 'closed'],
    [8000, 'lost', 'lost until 8500'],
  ],
  'a planned failover opens it at the hold and starts recovery at the move': [
    [0, 'hold', 'held until Infinity'],
    [50, 'tick', 'held until Infinity'],
    [80, 'move', 'recovering'],
    [85, 'recovered', 'closed'],
  ],
  'a reconnect after the move restarts recovery': [
    [0, 'hold', 'held until Infinity'],
    [80, 'move', 'recovering'],
    [81, 'lost', 'lost until 581'],
    [90, 'ready', 'recovering'],
    [91, 'recovered', 'closed'],
  ],
  'a released hold starts recovery': [
    [0, 'hold', 'held until Infinity'],
    [70, 'release', 'recovering'],
    [71, 'recovered', 'closed'],
  ],
  'a release without a hold is ignored': [
    [0, 'release', 'closed'],
    [1, 'lost', 'lost until 501'],
    [2, 'release', 'lost until 501'],
  ],
  'timers and client events do not end a hold': [
    [0, 'lost', 'lost until 500'],
    [1, 'hold', 'held until Infinity'],
    [2, 'ready', 'held until Infinity'],
    [3, 'late', 'held until Infinity'],
    [4, 'lost', 'held until Infinity'],
    [600, 'tick', 'held until Infinity'],
  ],
  'a hold cancels a recovery and ignores its result': [
    [0, 'lost', 'lost until 500'],
    [1, 'ready', 'recovering'],
    [2, 'hold', 'held until Infinity'],
    [3, 'recovered', 'held until Infinity'],
    [4, 'unrecovered', 'held until Infinity'],
  ],
  'failures after it has opened are ignored': [
    [0, 'lost', 'lost until 500'],
    [200, 'failure', 'lost until 500'],
    [201, 'failure', 'lost until 500'],
    [202, 'ready', 'recovering'],
    [203, 'failure', 'recovering'],
    [204, 'success', 'recovering'],
  ],
  'a late reply starts recovery': [
    [0, 'failure', 'closed'],
    [1, 'failure', 'closed'],
    [2, 'failure', 'failing until 502'],
    [20, 'late', 'recovering'],
  ],
  'the first connection leaves it closed': [
    [0, 'ready', 'closed'],
    [1, 'late', 'closed'],
    [2, 'tick', 'closed'],
    [3, 'recovered', 'closed'],
  ],
  'a move without a hold starts recovery': [
    [0, 'move', 'recovering'],
    [500, 'unrecovered', 'failing until 1500'],
    [600, 'ready', 'recovering'],
  ],
};

describe('step()', () => {
  it.each(Object.entries(histories))('%s', (_, history) => {
    let breaker: Breaker = closed;
    const seen = history.map(([at, input]) => {
      breaker = step(breaker, input, at, settings);
      return [at, input, show(breaker)];
    });
    expect(seen).toEqual(history);
  });

  it('returns the same object if nothing changes', () => {
    expect(step(closed, 'success', 0, settings)).toBe(closed);
  });
});

function show(breaker: Breaker): string {
  return breaker.state === 'open' ? `${breaker.cause} until ${breaker.retryAt}` : breaker.state;
}
