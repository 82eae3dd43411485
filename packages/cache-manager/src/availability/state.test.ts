import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { Gate } from '../redis/gate.ts';
import {
  breakerStateOf,
  gateOf,
  initial,
  nextTickAt,
  step,
  transitions,
  type Availability,
  type Input,
  type State,
} from './state.ts';

const settings = { failures: 3, retryMs: 500, maxRetryMs: 2000 };

/** Timed inputs, and after each the state, the time of its next tick, and the effects. */
type History = readonly (readonly [at: number, input: Input, expected: string])[];

const histories: Record<string, History> = {
  'consecutive failures open the breaker, and it recovers after the retry delay': [
    [0, 'failure', 'serving'],
    [1, 'failure', 'serving'],
    [2, 'failure', 'down until 502'],
    [400, 'tick', 'down until 502'],
    [502, 'tick', 'recovering; recover'],
    [505, 'recovered', 'serving'],
    [506, 'failure', 'serving'],
  ],
  'a success resets the failure count': [
    [0, 'failure', 'serving'],
    [1, 'failure', 'serving'],
    [2, 'success', 'serving'],
    [3, 'failure', 'serving'],
    [4, 'failure', 'serving'],
  ],
  'each failed recovery doubles the delay, up to the maximum': [
    [0, 'lost', 'down until 500'],
    [500, 'tick', 'recovering; recover'],
    [1000, 'unrecovered', 'down until 2000'],
    [2000, 'tick', 'recovering; recover'],
    [2500, 'unrecovered', 'down until 4500'],
    [4500, 'tick', 'recovering; recover'],
    [5000, 'unrecovered', 'down until 7000'],
    [7000, 'tick', 'recovering; recover'],
    [7001, 'recovered', 'serving'],
    [8000, 'lost', 'down until 8500'],
  ],
  'a planned failover': [
    [0, 'prepare', 'preparing until 500'],
    [100, 'hold', 'held'],
    [600, 'tick', 'held'],
    [1100, 'move', 'recovering; recover, change-master'],
    [1105, 'recovered', 'serving'],
  ],
  'a new master waits for a replica': [
    [0, 'hold', 'held'],
    [1000, 'move', 'recovering; recover, change-master'],
    [1000, 'hold-for-replicas', 'recovering'],
    [1005, 'recovered', 'few-replicas'],
    [1006, 'prepare', 'few-replicas'],
    [6000, 'release', 'serving; purge'],
  ],
  'a hold for replicas ends a hold of all traffic': [
    [0, 'hold', 'held'],
    [50, 'hold-for-replicas', 'recovering; recover'],
    [51, 'recovered', 'few-replicas'],
  ],
  'no hold follows the first event': [
    [0, 'prepare', 'preparing until 500'],
    [100, 'prepare', 'preparing until 500'],
    [500, 'tick', 'serving; purge'],
  ],
  'no hold follows the first event, and the connection is lost meanwhile': [
    [0, 'prepare', 'preparing until 500'],
    [100, 'lost', 'down until 500'],
    [500, 'tick', 'recovering; recover'],
    [501, 'recovered', 'serving'],
  ],
  'the release of writes does not wait for the next retry': [
    [0, 'move', 'recovering; recover, change-master'],
    [0, 'hold-for-replicas', 'recovering'],
    [5500, 'unrecovered', 'down until 6500'],
    [6000, 'release', 'recovering; recover'],
  ],
  'a reconnect after the move restarts the recovery': [
    [0, 'hold', 'held'],
    [80, 'move', 'recovering; recover, change-master'],
    [85, 'recovered', 'serving'],
    [86, 'lost', 'down until 586'],
    [90, 'ready', 'recovering; recover'],
    [91, 'recovered', 'serving'],
  ],
  'a client that moves restarts the recovery, and does not pass through down': [
    [0, 'move', 'recovering; recover, change-master'],
    [5, 'moved', 'recovering; recover'],
    [6, 'ready', 'recovering'],
    [7, 'recovered', 'serving'],
  ],
  'a released hold starts a recovery': [
    [0, 'hold-for-minority', 'held'],
    [70, 'release', 'recovering; recover'],
    [71, 'recovered', 'serving'],
  ],
  'a new resolver ends the hold of the previous one': [
    [0, 'replaced', 'serving'],
    [1, 'hold', 'held'],
    [2, 'replaced', 'recovering; recover'],
  ],
  'a release without a hold is ignored': [
    [0, 'release', 'serving'],
    [1, 'lost', 'down until 501'],
    [2, 'release', 'down until 501'],
  ],
  'only the resolver ends a hold': [
    [0, 'lost', 'down until 500'],
    [1, 'hold', 'held'],
    [2, 'ready', 'held'],
    [3, 'late', 'held'],
    [4, 'lost', 'held'],
    [5, 'disconnecting', 'held'],
    [6, 'restart', 'held; change-master'],
    [600, 'tick', 'held'],
  ],
  'a hold cancels a recovery and ignores its result': [
    [0, 'lost', 'down until 500'],
    [1, 'ready', 'recovering; recover'],
    [2, 'hold', 'held'],
    [3, 'recovered', 'held'],
    [4, 'unrecovered', 'held'],
  ],
  'results during an outage are ignored': [
    [0, 'lost', 'down until 500'],
    [200, 'failure', 'down until 500'],
    [201, 'prepare', 'down until 500'],
    [202, 'ready', 'recovering; recover'],
    [203, 'failure', 'recovering'],
    [204, 'success', 'recovering'],
  ],
  'a late reply, or disconnect(), does not wait for the retry': [
    [0, 'lost', 'down until 500'],
    [20, 'late', 'recovering; recover'],
    [30, 'unrecovered', 'down until 1030'],
    [40, 'disconnecting', 'recovering; recover'],
  ],
  'the first connection changes nothing': [
    [0, 'ready', 'serving'],
    [1, 'late', 'serving'],
    [2, 'tick', 'serving'],
    [3, 'recovered', 'serving'],
  ],
  'a restart is checked for losses': [
    [0, 'restart', 'recovering; recover, change-master'],
    [1, 'recovered', 'serving'],
  ],
};

describe('step()', () => {
  it.each(Object.entries(histories))('%s', (_, history) => {
    let current = initial;
    const seen = history.map(([at, input]) => {
      const [next, ...effects] = step(current, input, at, settings);
      current = next;
      return [at, input, [show(next), effects.join(', ')].filter(Boolean).join('; ')];
    });
    expect(seen).toEqual(history);
  });

  it('returns the same object if nothing changes', () => {
    expect(step(initial, 'success', 0, settings)[0]).toBe(initial);
  });
});

describe('the table of transitions', () => {
  const declared = new Set(
    Object.entries(transitions).flatMap(([from, all]) => all.map((to) => `${from} ${to}`)),
  );

  it('has exactly those that step() can make', () => {
    const inputs = new Set(Object.values(histories).flatMap((history) => history.map(([, input]) => input)));
    const made = new Set<string>();
    const reached = new Map([[JSON.stringify(initial), initial]]);
    // Only these two times occur, so the states are finite.
    for (const current of reached.values()) {
      for (const [next] of [0, 10_000].flatMap((now) =>
        [...inputs].map((input) => step(current, input, now, settings)),
      )) {
        reached.set(JSON.stringify(next), next);
        if (next.state.name !== current.state.name) made.add(`${current.state.name} ${next.state.name}`);
      }
    }
    expect([inputs.size, made]).toEqual([18, declared]);
  });

  it('is drawn in the architecture page', () => {
    const page = readFileSync(new URL('../../../../docs/internals/architecture.md', import.meta.url), 'utf8');
    const diagram = page.split('```').find((block) => block.includes('the breaker is closed')) ?? '';
    const namesOf = (node = ''): string[] =>
      node === 'closed' ? ['serving', 'preparing', 'few-replicas'] : [node.replace('_', '-')];
    const drawn = [...diagram.matchAll(/(\w+) --> (\w+)/g)].flatMap(([, from, to]) =>
      namesOf(from).flatMap((one) => namesOf(to).map((other) => `${one} ${other}`)),
    );
    expect(new Set(drawn)).toEqual(declared);
  });
});

describe('gateOf()', () => {
  const planned = 'prepare hold move';

  // The inputs are 100 ms apart, starting at 0.
  it.each<[string, ...Parameters<typeof gate>]>([
    ['ready', 'all', false, 0, 0],
    ['lost', 'urgent', false, 0, 0],
    ['lost ready', 'urgent', false, 0, 0],
    ['prepare', 'all', true, 5000, 0],
    ['prepare hold', 'urgent', false, 5000, 0],
    ['lost hold', 'urgent', false, 0, 0],
    ['hold-for-minority', 'urgent', false, 0, 0],
    [`${planned} success`, 'urgent', false, 5000, 0],
    [`${planned} recovered`, 'all', false, 5000, 0],
    [`${planned} recovered success`, 'all', false, 0, 0],
    [`${planned} recovered prepare`, 'all', true, 5400, 0],
    [`${planned} hold-for-replicas`, 'urgent', true, 5000, 20_100],
    [`${planned} hold-for-replicas recovered success`, 'all', true, 5000, 20_100],
    ['lost hold move hold-for-replicas recovered', 'all', true, 5300, -Infinity],
  ])('after %s', (inputs, ...expected) => {
    let current = initial;
    for (const [at, input] of inputs.split(' ').entries())
      [current] = step(current, input as Input, 100 * at, settings);
    expect(gateOf(current)).toEqual(gate(...expected));
  });
});

it.each<[State, string]>([
  [{ name: 'few-replicas' }, 'closed'],
  [{ name: 'held', next: { name: 'serving' } }, 'open'],
  [{ name: 'recovering', next: { name: 'serving' }, retryMs: 1, isSlow: false }, 'recovering'],
])('the public state of %j is %s', (state, expected) => {
  expect(breakerStateOf(state)).toBe(expected);
});

function gate(
  sends: Gate['sends'],
  defersWrites: boolean,
  timeoutsFrom: number,
  deferredTimeoutsFrom: number,
): Gate {
  return { sends, defersWrites, timeoutsFrom, deferredTimeoutsFrom };
}

function show(availability: Availability): string {
  const tickAt = nextTickAt(availability);
  return availability.state.name + (tickAt < Infinity ? ` until ${tickAt}` : '');
}
