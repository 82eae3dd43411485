import { describe, expect, it } from 'vitest';
import { parseMasterView, parseReplicaView, replicaExclusion, selectReplica } from './replica-selection.ts';

type Fields = Readonly<Record<string, string | number>>;

const row = (fields: Fields): Map<string, string> =>
  new Map(Object.entries(fields).map(([field, value]) => [field, String(value)]));
const replica = (fields: Fields) =>
  parseReplicaView(row({ flags: 'slave', runid: 'a', 'slave-priority': 100, ...fields }));
const up = parseMasterView(row({ flags: 'master', 'down-after-milliseconds': 1000 }));
const down = parseMasterView(
  row({ flags: 's_down,master', 'down-after-milliseconds': 1000, 's-down-time': 4000 }),
);

describe('replicaExclusion()', () => {
  it.each([
    [{}, up, undefined],
    [{ flags: 's_down,slave' }, up, 'down'],
    [{ flags: 'slave,disconnected' }, up, 'down'],
    [{ 'last-ok-ping-reply': 5000 }, up, undefined],
    [{ 'last-ok-ping-reply': 5001 }, up, 'down'],
    [{ 'slave-priority': 0 }, up, 'priority-zero'],
    [{ 'info-refresh': 30_000 }, up, undefined],
    [{ 'info-refresh': 30_001 }, up, 'stale-info'],
    [{ 'info-refresh': 5000 }, down, undefined],
    [{ 'info-refresh': 5001 }, down, 'stale-info'],
    [{ 'info-refresh': 0, runid: '' }, up, 'stale-info'],
    [{ 'master-link-down-time': 10_000 }, up, undefined],
    [{ 'master-link-down-time': 11_000 }, up, 'link-down-too-long'],
    [{ 'master-link-down-time': 14_000 }, down, undefined],
    [{ 'master-link-down-time': 15_000 }, down, 'link-down-too-long'],
    [{ 'master-link-down-time': -1000 }, down, undefined],
  ])('%j with the master at %j: %s', (fields, master, expected) => {
    expect(replicaExclusion(replica(fields), master)).toBe(expected);
  });
});

describe('selectReplica()', () => {
  it.each<[string, Fields, Fields]>([
    ['a lower priority over more data', { 'slave-priority': 10 }, { 'slave-repl-offset': 500 }],
    ['more data over a lower run ID', { 'slave-repl-offset': 500, runid: 'b' }, {}],
    ['a lower run ID', { runid: '9' }, { runid: 'a' }],
    ['an eligible replica over a better one', {}, { 'slave-priority': 1, flags: 's_down,slave' }],
  ])('prefers %s', (_, better, worse) => {
    const [winner, loser] = [replica(better), replica(worse)];
    expect(selectReplica([winner, loser], up)).toBe(winner);
    expect(selectReplica([loser, winner], up)).toBe(winner);
  });

  it('returns undefined if no replica is eligible', () => {
    expect(selectReplica([replica({ 'slave-priority': 0 })], up)).toBeUndefined();
  });
});
