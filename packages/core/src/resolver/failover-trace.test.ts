import { tracingChannel } from 'node:diagnostics_channel';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { FailoverTrace, type FailoverMessage } from './failover-trace.ts';

const A = { host: 'r1', port: 6379 };
const B = { host: 'r2', port: 6379 };
const common = { name: 'traced', at: 1000 };

const hold = { ...common, reason: 'failover', master: A, candidate: B } as const;
const release = { ...common, reason: 'aborted', master: A, heldMs: 12 } as const;
const move = { ...common, reason: 'promotion', from: A, to: B, configEpoch: 1, phases: {} } as const;

const channel = tracingChannel<FailoverMessage>('switchmaster:failover');
let calls: [string, object][] = [];
/** Unit tests share a process, so this ignores the events of other master names. */
const tell =
  (what: string) =>
  (message: FailoverMessage): void => {
    if (message.name === 'traced') calls.push([what, message]);
  };
const subscribers = {
  start: tell('start'),
  end: tell('end'),
  asyncStart: tell('asyncStart'),
  asyncEnd: tell('asyncEnd'),
  error: tell('error'),
};

beforeEach(() => {
  calls = [];
  channel.subscribe(subscribers);
});
afterEach(() => {
  channel.unsubscribe(subscribers);
});

const whole = ['start', 'end', 'asyncStart', 'asyncEnd'];

it.each([
  [
    'a hold and a move',
    [
      { type: 'hold', event: hold },
      { type: 'switch', event: move },
    ],
    { hold, switch: move },
  ],
  [
    'a hold and a release',
    [
      { type: 'hold', event: hold },
      { type: 'release', event: release },
    ],
    { hold, release },
  ],
  ['a move without a hold', [{ type: 'switch', event: move }], { switch: move }],
  ['a hold interrupted by close()', [{ type: 'hold', event: hold }], { hold }],
] as const)('%s is traced as one failover with one message object', (_, events, message) => {
  const trace = new FailoverTrace();
  for (const event of events) trace.record(event);
  trace.close();
  expect(calls.map(([what]) => what)).toEqual(whole);
  expect(new Set(calls.map(([, object]) => object)).size).toBe(1);
  expect(calls[0]?.[1]).toEqual({ name: 'traced', ...message });
});

it('discovering the first master is not traced', () => {
  const trace = new FailoverTrace();
  trace.record({ type: 'switch', event: { ...move, from: undefined, reason: 'discovery' } });
  trace.close();
  expect(calls).toEqual([]);
});
