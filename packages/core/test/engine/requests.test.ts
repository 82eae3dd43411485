import { expect, test } from 'vitest';
import { argsOf, createRequest } from '../../src/engine/protocol/request.ts';
import { RequestQueue } from '../../src/engine/sending/request-queue.ts';
import { request, resp } from './support.ts';

function takeAll(queue: RequestQueue): string[] {
  const lines: string[] = [];
  for (let next = queue.shift(); next; next = queue.shift())
    lines.push(next.command.kind === 'invalid' ? 'invalid' : argsOf(next).join(' '));
  return lines;
}

test.each([1, 7, 1000])('commands leave whole, in chunks of %i bytes', (size) => {
  const bytes = Buffer.from(resp('*3|$3|SET|$1|a|$6||*1||PING||*0|*2|$3|get|$0|'));
  const queue = new RequestQueue();
  const lines: string[] = [];
  for (let at = 0; at < bytes.length; at += size) {
    queue.append(bytes.subarray(at, at + size));
    lines.push(...takeAll(queue));
  }
  expect([lines, queue.bytes]).toEqual([['SET a \r\n*1\r\n', 'PING', 'get '], 0]);
});

test.each([
  ['a large value', ['SET', 'a', 'x'.repeat(3_000_000)]],
  ['many arguments', ['RPUSH', 'a', ...Array.from({ length: 200_000 }, String)]],
])('a command with %s counts as queued until it is complete', (_, args) => {
  const { source } = createRequest(args);
  const queue = new RequestQueue();
  for (let at = 0; at < source.length; at += 65_536) {
    expect([queue.peek(), queue.bytes]).toEqual([undefined, at]);
    queue.append(source.subarray(at, at + 65_536));
  }
  const { source: first = Buffer.alloc(0), tail = [], size, command } = queue.shift() ?? {};
  expect([Buffer.concat([first, ...tail]).equals(source), size, command?.name]).toEqual([
    true,
    source.length,
    args[0]?.toLowerCase(),
  ]);
});

test('a large value is not copied', () => {
  const value = Buffer.alloc(100_000, 'x');
  const queue = new RequestQueue();
  for (const chunk of [Buffer.from(resp('*3|$3|SET|$1|a|$100000')), value, Buffer.from('\r\nPING\r\n')])
    queue.append(chunk);
  expect(queue.peek()?.tail?.[0]?.buffer).toBe(value.buffer);
  expect([takeAll(queue), queue.bytes]).toEqual([[`SET a ${value.toString()}`, 'PING'], 0]);
});

test('a protocol error in a later chunk of a command loses no byte', () => {
  const queue = new RequestQueue();
  for (const text of ['*2\r\n$3\r\nGET\r\n$', 'x\r\nrest']) queue.append(Buffer.from(text));
  expect([String(queue.peek()?.source), takeAll(queue), queue.bytes]).toEqual([
    '*2\r\n$3\r\nGET\r\n$x\r\nrest',
    ['invalid'],
    0,
  ]);
});

test.each(['*x', '*1|PING', '*1|$-1', '*1|$600000000', '*01', '*3000000000', 'x'.repeat(70_000)])(
  'after a protocol error, everything goes to the server unparsed: %.20s',
  (text) => {
    const queue = new RequestQueue();
    queue.append(Buffer.from(`PING\r\n${text.length > 100 ? text : resp(text)}`));
    expect(takeAll(queue)).toEqual(['PING', 'invalid']);
    queue.append(Buffer.from('PING\r\n'));
    expect(takeAll(queue)).toEqual(['invalid']);
  },
);

test('requeued commands go first', () => {
  const queue = new RequestQueue();
  queue.append(Buffer.from('GET c\r\nGET'));
  queue.requeue([request('GET a'), request('GET b')]);
  expect(queue.held).toEqual({ commands: 3, bytes: 47 });
  expect(takeAll(queue)).toEqual(['GET a', 'GET b', 'GET c']);
});

test('only the commands that were queued at the time are pinned to the master', () => {
  const queue = new RequestQueue();
  queue.append(Buffer.from('GET a\r\nGET b\r\n'), true);
  queue.append(Buffer.from('GET c\r\n'));
  expect([1, 2, 3].map(() => queue.shift()?.masterOnly)).toEqual([true, true, false]);
});

test.each<[line: string, args: string[] | undefined]>([
  ['  SET  a\tb ', ['SET', 'a', 'b']],
  ['SET "a b" \'c d\' ""', ['SET', 'a b', 'c d', '']],
  [String.raw`"SET" k"e y" "\x41\n\"\\" 'it\'s \n'`, ['SET', 'ke y', 'A\n"\\', String.raw`it's \n`]],
  ['GET \u00C3\u00A0', ['GET', '\u00C3\u00A0']],
  [String.raw`GET "\r\t\b\a"`, ['GET', '\r\t\b\u0007']],
  ['""', ['']],
  ['GET "a', undefined],
  ['GET "a"b', undefined],
])('the inline command %s is split as Redis does', (line, args) => {
  const queue = new RequestQueue();
  queue.append(Buffer.from(`${line}\r\n`, 'latin1'));
  const parsed = queue.shift();
  expect(parsed?.command.kind === 'invalid' ? undefined : parsed && argsOf(parsed)).toEqual(args);
});

test.each([
  [65_536, 'PING'],
  [65_537, 'invalid'],
])('an inline command of %i bytes is parsed as %s, wherever it begins', (length, parsed) => {
  const queue = new RequestQueue();
  queue.append(Buffer.from(`ECHO a\r\n${'PING'.padEnd(length)}\n`));
  expect(takeAll(queue)).toEqual(['ECHO a', parsed]);
});

test('an incomplete inline command at the end of a large chunk is no protocol error', () => {
  const queue = new RequestQueue();
  queue.append(Buffer.concat([request(`ECHO ${'x'.repeat(70_000)}`).source, Buffer.from('PI')]));
  queue.append(Buffer.from('NG\r\n'));
  expect(takeAll(queue).at(-1)).toBe('PING');
});

test.each([1, 7, 1000])('a backlog is counted as it grows and shrinks, in chunks of %i bytes', (size) => {
  const bytes = Buffer.from(resp('*2|$3|GET|$1|a||BLPOP jobs 0|*1|$4|PING|*2|$3|GET|$1'));
  const queue = new RequestQueue();
  for (let at = 0; at < bytes.length; at += size) {
    queue.append(bytes.subarray(at, at + size));
    queue.peek();
    expect(queue.held.commands).toBe([...queue].length);
  }
  const states = Array.from({ length: 4 }, () => [
    queue.held.commands,
    queue.hasBlockingWrite,
    queue.shift()?.command.name,
  ]);
  expect(states).toEqual([
    [3, true, 'get'],
    [2, true, 'blpop'],
    [1, false, 'ping'],
    [0, false, undefined],
  ]);
  queue.append(Buffer.from('a\r\n'));
  expect(queue.held).toEqual({ commands: 1, bytes: queue.bytes });
});

test('a backlog is inspected without keeping an object for each command', () => {
  const queue = new RequestQueue();
  const visited: string[] = [];
  queue.append(Buffer.from(`${'PING\r\n'.repeat(1000)}GET`));
  queue.forEach(({ command }) => visited.push(command.name));
  queue.append(Buffer.from(' a\r\n'));
  expect([queue.held.commands, [...queue].length, queue.hasBlockingWrite]).toEqual([1001, 1001, false]);
  expect(queue.head).toEqual([]);
  expect(takeAll(queue)).toHaveLength(1001);
  expect(visited).toEqual(Array.from({ length: 1000 }, () => 'ping'));
});
