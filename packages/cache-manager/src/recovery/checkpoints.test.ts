import { expect, it } from 'vitest';
import { evidenceOf, parsePosition, type Checkpoint } from './checkpoints.ts';

const none = { id: '0', offset: -2 };
const checkpoints: Checkpoint[] = [100, 200].map((offset, at) => ({
  position: { id: 'old', offset, previous: none },
  period: at + 1,
  at,
}));

it.each([
  ['the same master', 'old', none, Infinity, 'same'],
  ['a replica that had everything', 'new', { id: 'old', offset: 200 }, 2, 'promoted'],
  ['a replica that lacked one byte', 'new', { id: 'old', offset: 199 }, 1, 'promoted'],
  ['a replica that was far behind', 'new', { id: 'old', offset: 99 }, 0, 'promoted'],
  ['a restarted master', 'new', none, 0, 'restarted'],
  ['a master with another history', 'new', { id: 'other', offset: 900 }, 0, 'restarted'],
])('%s', (_, id, previous, covered, history) => {
  expect(evidenceOf(checkpoints, { id, offset: 1000, previous })).toEqual({ covered, history });
});

it('proves nothing with a checkpoint that was taken after an unnoticed restart', () => {
  const position = { id: 'new', offset: 1, previous: none };
  expect(evidenceOf([...checkpoints, { position, period: 2, at: 2 }], position).covered).toBe(0);
});

it('knows nothing without a checkpoint or a position', () => {
  const nothing = { covered: 0, history: 'unknown' };
  expect(evidenceOf([], { id: 'old', offset: 1, previous: none })).toEqual(nothing);
  expect(evidenceOf(checkpoints, undefined)).toEqual(nothing);
});

const fields = 'master_replid:b\r\nmaster_replid2:a\r\nmaster_repl_offset:70\r\nsecond_repl_offset:51\r\n';

it.each([
  [`# Replication\r\nrole:master\r\n${fields}`, { id: 'b', offset: 70, previous: { id: 'a', offset: 50 } }],
  [`# Replication\r\nrole:slave\r\n${fields}`, 'replica'],
  ['PONG', undefined],
])('parses %j', (info, expected) => {
  expect(parsePosition(info)).toEqual(expected);
});
