import { expect, test } from 'vitest';
import type { WatchEvent } from '../../terminal/event.ts';
import { EventLabels } from './event-labels.ts';

function eventOf(line: string, host = 's1', at = 0): WatchEvent {
  const [channel = '', ...args] = line.split(' ');
  return { type: 'event', at, sentinel: { host, port: 26379 }, channel, payload: args.join(' ') };
}

const tilt = '+tilt #tilt mode entered';

test.each([
  ['+switch-master b 10.0.0.1 6379 10.0.0.2 6379', 'duplicate', 'labeled'],
  ['+odown master a 10.0.0.1 6379 #quorum 2/2', 'labeled', 'duplicate'],
  ['+sdown slave a:6379 a 6379 @ b 10.0.0.1 6379', 'duplicate', 'labeled'],
  ['+sentinel sentinel 4f2a 10.0.0.3 26379 @ a 10.0.0.1 6379', 'labeled', 'duplicate'],
  ['+monitor master c 10.0.0.4 6379 quorum 2', 'unlabeled', 'duplicate'],
  [tilt, 'unlabeled', 'duplicate'],
])('%s is %s for a, and %s for b', (line, ...expected) => {
  const labels = new EventLabels(['a', 'b']);
  expect(['a', 'b'].map((name) => labels.classify(eventOf(line), name))).toEqual(expected);
});

test.each([
  ['in quick succession', ['a s1 0', 'a s1 1', 'b s1 2', 'b s1 3']],
  ['that the feeds receive in different orders', ['a s1 0', 'b s1 1', 'b s1 2', 'a s1 3']],
  ['of different sentinels', ['a s1 0', 'b s2 1']],
  ['between which a feed loses its subscription', ['a s1 0', 'b s1 1', 'b s1 5000']],
])('two events of no master %s are each printed once', (_, copies) => {
  const labels = new EventLabels(['a', 'b']);
  const printed = copies.filter((copy) => {
    const [name = '', host, at] = copy.split(' ');
    return labels.classify(eventOf(tilt, host, Number(at)), name) === 'unlabeled';
  });
  expect(printed).toHaveLength(2);
});

test('a single master has no label', () => {
  expect(new EventLabels(['a']).classify(eventOf('+sdown master a 10.0.0.1 6379'), 'a')).toBe('unlabeled');
});
