import { expect, test } from 'vitest';
import { runHistory } from '../history.ts';
import type { TestOptions } from '../support.ts';

const start = `
    open A
      connected
    set allowsReads
    hold A`;

test.each<[title: string, options: TestOptions, history: string]>([
  [
    'reads go through while the master only rejects writes, unless a write is waiting',
    {},
    `${start}
    client: GET a
      to A: GET a
    client: INFO, CLIENT SETNAME me, SET a 1, GET a
      to A: INFO, CLIENT SETNAME me
    client: GET b
    release A
      to A: SET a 1, GET a, GET b`,
  ],
  ...['SET a 1', 'MULTI', 'WAIT 1 9', 'PUBLISH a b'].map((line): [string, TestOptions, string] => [
    `${line} waits`,
    {},
    `${start}
    client: ${line}
    release A
      to A: ${line}`,
  ]),
  [
    'reads wait again if the hold gets another reason',
    {},
    `${start}
    set allowsReads false
    client: GET a
    release A
      to A: GET a`,
  ],
  [
    'a waiting write times out',
    { masterTimeoutMs: 50 },
    `${start}
    client: SET a 1
    pass 50
      dial after 20 ms
      close A
      to client: -TIMED_OUT`,
  ],
])('%s', (_, options, history) => {
  const { actual, expected } = runHistory(history, options);
  expect(actual).toBe(expected);
});
