import { expect, test } from 'vitest';
import { isReplicating, isSynchronized, parseReplicaRows } from './replica-rows.ts';
import { parseInfo } from './replies.ts';

test.each([
  ['state=online,offset=90,lag=2', 100, true, true],
  ['state=online,offset=90,lag=3', 100, true, false],
  ['state=online,offset=0,lag=0', 100, false, false],
  ['state=online,offset=0,lag=0', 0, true, true],
  ['state=wait_bgsave,offset=0,lag=0', 0, false, false],
])('%s with a master at %i: synchronized %s, replicating %s', (fields, offset, ...expected) => {
  const info = parseInfo(`slave_priority:100\r\nslave10:${fields}\r\nmaster_repl_offset:${offset}\r\n`);
  const results = parseReplicaRows(info).map((row) => [isSynchronized(row, info), isReplicating(row, info)]);
  expect(results).toEqual([expected]);
});
