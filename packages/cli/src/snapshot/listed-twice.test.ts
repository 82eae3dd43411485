import { expect, test } from 'vitest';
import type { Row } from '../servers/replies.ts';
import { listedTwice } from './listed-twice.ts';

function entry(ip: string, runid: string, flags = 'slave'): Row {
  return new Map(Object.entries({ ip, runid, flags }));
}

test.each<[string, Row[], string[][]]>([
  ['different nodes', [entry('a', '1'), entry('b', '2')], []],
  ['a replica with two addresses', [entry('a', '1'), entry('b', '2'), entry('c', '1')], [['a', 'c']]],
  ['a master that is also listed as a replica', [entry('a', '1', 'master'), entry('b', '1')], [['a', 'b']]],
  ['nodes that have not replied to INFO yet', [entry('a', ''), entry('b', '')], []],
  ['a second address that is down', [entry('a', '1'), entry('b', '1', 's_down,slave')], []],
  [
    'a second address that reconnects',
    [entry('a', '1'), entry('b', '1', 'slave,disconnected')],
    [['a', 'b']],
  ],
])('%s', (_, rows, expected) => {
  expect(listedTwice(rows).map((entries) => entries.map((row) => row.get('ip')))).toEqual(expected);
});
