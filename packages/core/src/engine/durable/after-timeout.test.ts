import { expect, test } from 'vitest';
import { decideAfterTimeout, type CheckDecision, type CheckFacts } from './after-timeout.ts';

const infoOf = (...replicas: string[]): string =>
  [
    `connected_slaves:${replicas.length}`,
    ...replicas.map((one, at) => `slave${at}:ip=a,port=1,${one}`),
    '',
  ].join('\r\n');
const healthy = 'state=online,offset=14,lag=1';

const afterShortage = { timeoutMs: 1000, wanted: 1, waitedMs: 100, shortageMs: 5000, info: infoOf() };
const refuse = { action: 'refuse' } as const;
const waitFor = (leftMs: number): CheckDecision => ({ action: 'wait', leftMs });

test.each<[string, Partial<CheckFacts>, CheckDecision]>([
  ['a new shortage', { shortageMs: 100 }, waitFor(1900)],
  ['a long one', {}, refuse],
  ['less than a millisecond left, because WAIT with 0 has no timeout', { shortageMs: 1999.5 }, refuse],
  ['no timeout', { timeoutMs: Infinity }, waitFor(Infinity)],
  ['a slow replica', { info: infoOf(healthy) }, waitFor(900)],
  ['a slow replica that has had its timeout', { info: infoOf(healthy), waitedMs: 1000 }, refuse],
  ['one of two replicas', { info: infoOf(healthy), wanted: 2 }, refuse],
  ['a silent replica', { info: infoOf('state=online,offset=14,lag=12') }, refuse],
  ['a replica that waits for its snapshot', { info: infoOf('state=wait_bgsave,offset=0,lag=0') }, refuse],
  ['a replica that loads it', { info: infoOf('state=online,offset=0,lag=0') }, refuse],
  ['no permission for INFO', { info: '-NOPERM' }, waitFor(900)],
  ['a master that refuses writes', { info: `${infoOf()}min_slaves_good_slaves:0\r\n` }, { action: 'send' }],
  [
    'a master that still accepts them',
    { info: `${infoOf('state=online,offset=14,lag=5')}min_slaves_good_slaves:1\r\n`, timeoutMs: Infinity },
    waitFor(Infinity),
  ],
])('with %s', (_, facts, decision) => {
  expect(decideAfterTimeout({ ...afterShortage, ...facts })).toEqual(decision);
});
