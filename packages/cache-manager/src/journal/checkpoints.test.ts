import { expect, it } from 'vitest';
import { parsePosition, provenDeletes, type Checkpoint } from './checkpoints.ts';

const none = { id: '0', offset: -2 };
const checkpoints: Checkpoint[] = [100, 200].map((offset, at) => ({
  position: { id: 'old', offset, previous: none },
  deletes: at + 1,
  at,
}));

it.each([
  ['the same master', 'old', none, Infinity],
  ['a replica that had everything', 'new', { id: 'old', offset: 200 }, 2],
  ['a replica that lacked one byte', 'new', { id: 'old', offset: 199 }, 1],
  ['a replica that was far behind', 'new', { id: 'old', offset: 99 }, 0],
  ['a master with another history', 'new', { id: 'other', offset: 900 }, 0],
])('%s', (_, id, previous, expected) => {
  expect(provenDeletes(checkpoints, { id, offset: 1000, previous })).toBe(expected);
});

it('proves nothing with a checkpoint that was taken after an unnoticed restart', () => {
  const position = { id: 'new', offset: 1, previous: none };
  expect(provenDeletes([...checkpoints, { position, deletes: 2, at: 2 }], position)).toBe(0);
});

it('proves nothing without a checkpoint', () => {
  expect(provenDeletes([], { id: 'old', offset: 1, previous: none })).toBe(0);
});

const fields = 'master_replid:b\r\nmaster_replid2:a\r\nmaster_repl_offset:70\r\nsecond_repl_offset:51\r\n';

it.each([
  [`# Replication\r\nrole:master\r\n${fields}`, { id: 'b', offset: 70, previous: { id: 'a', offset: 50 } }],
  [`# Replication\r\nrole:slave\r\n${fields}`, 'replica'],
  ['PONG', undefined],
])('parses %j', (info, expected) => {
  expect(parsePosition(info)).toEqual(expected);
});
