import { tracingChannel } from 'node:diagnostics_channel';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { FailoverTrace, type FailoverMessage } from './failover-trace.ts';

const A = { host: 'r1', port: 6379 };
const B = { host: 'r2', port: 6379 };
const common = { name: 'traced', at: 1000 };

const hold = { ...common, reason: 'failover', master: A, candidate: B } as const;
const release = { ...common, reason: 'aborted', master: A, heldMs: 12 } as const;
const move = { ...common, reason: 'promotion', from: A, to: B, configEpoch: 1, phases: {} } as const;

const channel = tracingChannel<unknown, FailoverMessage>('switchmaster:failover');
let calls: [string, object][] = [];
/** Units share a process: other tests have masters of other names. */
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
  ['a hold that the resolver did not outlive', [{ type: 'hold', event: hold }], { hold }],
] as const)('%s is one failover, told by one object', (_, events, message) => {
  const trace = new FailoverTrace();
  for (const event of events) trace.record(event);
  trace.close();
  expect(calls.map(([what]) => what)).toEqual(whole);
  expect(new Set(calls.map(([, object]) => object)).size).toBe(1);
  expect(calls[0]?.[1]).toEqual({ name: 'traced', ...message });
});

it('the first master is none', () => {
  const trace = new FailoverTrace();
  trace.record({ type: 'switch', event: { ...move, from: undefined, reason: 'discovery' } });
  trace.close();
  expect(calls).toEqual([]);
});
