import { Writable } from 'node:stream';
import { expect, it } from 'vitest';
import { Joiner } from './joiner.ts';

const some = 'x'.repeat(3000);
const long = 'x'.repeat(10_000);

it.each([
  ['short texts leave as one', ['a', 'b', 'c'], [['abc']]],
  ['bytes keep their place, in the same system call', ['a', Buffer.from('b'), 'c', 'd'], [['a', 'b', 'cd']]],
  ['a long text does not wait for the rest', ['a', long, 'b'], [[`a${long}`], ['b']]],
  ['the first text leaves sooner than later ones', [some, some, some], [[some], [some + some]]],
  ['nothing is no write', [], []],
])('%s', (_, parts, expected) => {
  const calls: string[][] = [];
  const stream = new Writable({
    writev(chunks, done) {
      calls.push(chunks.map(({ chunk }) => String(chunk)));
      done();
    },
  });
  const joiner = new Joiner(stream);
  for (const part of parts) joiner.add(part);
  joiner.flush();
  expect(calls).toEqual(expected);
});

it('a stream that is full has no room, nor has one that has ended', () => {
  const full = new Joiner(new Writable({ highWaterMark: 100, write() {} }));
  expect(full.hasRoom).toBe(true);
  full.add(long);
  expect([full.hasRoom, new Joiner(new Writable().destroy()).hasRoom]).toEqual([false, false]);
});
