import { expect, test } from 'vitest';
import { admit, noMembers, type Identity, type Verdict } from './membership.ts';

const ours: Identity = { ids: ['a', 'b', 'c'], master: 'A', replicas: ['B'], configured: true };
const theirs: Identity = { ids: ['x', 'y', 'z'], master: 'X', replicas: ['Y'], configured: true };
const fresh = (master: string): Identity => ({ ids: ['new'], master, replicas: [], configured: true });

/** A report from a new connection to an address, or a disconnect. */
type Step = readonly [key: string, identity: Identity | 'lost'];

const started: Step[] = ['s1', 's2', 's3'].map((key) => [key, ours]);
const allLost: Step[] = [...started, ...['s1', 's2', 's3'].map((key): Step => [key, 'lost'])];

function lastVerdict(steps: readonly Step[], isMasterUp: boolean): Verdict | undefined {
  let membership = noMembers;
  let verdict: Verdict | undefined;
  const connected = new Set<string>();
  for (const [key, identity] of steps) {
    connected.delete(key);
    if (identity === 'lost') continue;
    [membership, verdict] = admit(membership, key, identity, { connected, isMasterUp, addressCount: 3 });
    if (verdict === 'replacement') connected.clear();
    if (verdict !== 'foreign') connected.add(key);
  }
  return verdict;
}

// prettier-ignore
const table: [title: string, steps: Step[], isMasterUp: boolean, Verdict][] = [
  ['a reused address leads to another deployment', [...started, ['s3', theirs]], true, 'foreign'],
  ['the same, while our master is down', [...started, ['s3', theirs]], false, 'foreign'],
  ['two reused addresses lead to another deployment', [...started, ['s2', theirs], ['s3', theirs]], true, 'foreign'],
  ['a new sentinel monitors our master', [...started, ['s3', fresh('A')]], true, 'member'],
  ['a new sentinel reports our replica as the master', [...allLost, ['s3', fresh('B')]], true, 'member'],
  ['a known sentinel reports an unknown master', [...started, ['s3', { ...ours, master: 'D', replicas: [] }]], true, 'member'],
  ['a configured server reveals no IDs', [...started, ['s3', { ...theirs, ids: [] }]], true, 'member'],
  ['all sentinels are down, but the master is up', [...allLost, ['s3', theirs]], true, 'foreign'],
  ['most configured addresses lead to a new deployment', [...allLost, ['s2', theirs], ['s3', theirs]], true, 'replacement'],
  ['the deployment is gone and was set up again', [...allLost, ['s3', theirs]], false, 'replacement'],
  ['a discovered address never replaces the deployment', [...allLost, ['s4', { ...theirs, configured: false }]], false, 'foreign'],
  ['the first reply at startup was the foreign one', [['s3', theirs], ['s1', ours], ['s2', ours]], true, 'replacement'],
];

test.each(table)('%s', (_, steps, isMasterUp, verdict) => {
  expect(lastVerdict(steps, isMasterUp)).toBe(verdict);
});
