import { expect, it } from 'vitest';
import { encodePipeline } from './encoder.ts';
import { MessageCounter } from './message-counter.ts';

it.each([
  [':1\r\n+OK\r\n-ERR 12 no\r\n', 3],
  ['$5\r\nhello\r\n', 1],
  ['$0\r\n\r\n$-1\r\n*-1\r\n*0\r\n', 4],
  ['$12\r\n:1\r\n:2\r\n:3\r\n\r\n', 1],
  ['*2\r\n$1\r\na\r\n*2\r\n:1\r\n:2\r\n:3\r\n', 2],
  ['%1\r\n+a\r\n~2\r\n:1\r\n:2\r\n_\r\n#t\r\n,1.5\r\n(123\r\n', 5],
  ['=6\r\ntxt:ab\r\n!3\r\nERR\r\n', 2],
  ['>3\r\n+message\r\n+channel\r\n$2\r\nhi\r\n:1\r\n', 1],
  ['|1\r\n+ttl\r\n:5\r\n$1\r\na\r\n', 1],
  ['*1\r\n|1\r\n+ttl\r\n:5\r\n$1\r\na\r\n:1\r\n', 2],
  ['*2\r\n:1\r\n', 0],
])('%j: %d, whole and byte by byte', (text, replies) => {
  const [whole, single] = [new MessageCounter(), new MessageCounter()];
  whole.read(Buffer.from(text));
  for (const byte of Buffer.from(text)) single.read(Buffer.of(byte));
  expect([whole.total, single.total]).toEqual([replies, replies]);
});

it('finds the offset after a number of commands', () => {
  const commands = [['SET', 'ключ', '\r\n*1\r\n$4\r\nPING\r\n'], ['GET', 'ключ'], ['PING']];
  const bytes = Buffer.from(encodePipeline(commands));
  const counter = new MessageCounter();
  const [first = []] = commands;
  const at = counter.read(bytes, 0, 1);
  expect(at).toBe(Buffer.from(encodePipeline([first])).length);
  expect(counter.read(bytes, at)).toBe(bytes.length);
  expect(counter.total).toBe(3);
});

it('readOne() also stops after a push message', () => {
  const bytes = Buffer.from('>2\r\n+a\r\n*1\r\n:1\r\n*1\r\n$2\r\nok\r\n');
  const counter = new MessageCounter();
  const push = counter.readOne(bytes, 0);
  expect([push, counter.total, counter.isBetween]).toEqual([16, 0, true]);
  expect(counter.readOne(bytes.subarray(0, -1), push)).toBe(bytes.length - 1);
  expect([counter.total, counter.isBetween]).toEqual([0, false]);
  counter.readOne(bytes, bytes.length - 1);
  expect([counter.total, counter.isBetween]).toEqual([1, true]);
});
