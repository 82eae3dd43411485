import { describe, expect, it } from 'vitest';
import { aNode, infoRow } from '../../../test/healthy-snapshot.ts';
import {
  afterPromotion,
  aLeader,
  deadNode,
  deadSentinel,
  reporting,
  superseded,
  withoutQuorum,
} from '../../../test/stuck-snapshots.ts';
import { recoveryFor, stuckFinding } from '../../commands/repair/end-outage.ts';
import { headlineOf } from '../headline.ts';
import { type StuckLeader, stuckLeaders } from '../recovery/stuck-leader.ts';
import { runRules } from '../run-rules.ts';
import type { SentinelSnapshot, Snapshot } from '../../snapshot/snapshot.ts';

const [old, promoted, third] = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
const others = (...args: [host: string, ...Record<string, string | number>[]]): SentinelSnapshot[] =>
  [2, 3].map((number) => reporting(number, args[0], args[1], args[2]));
const minority = [reporting(2, promoted), deadSentinel(3)];
const silent = deadSentinel(3, { reason: 'silent', message: 'timed out' });
const leading = { flags: 's_down,master,failover_in_progress', 'failover-state': 'wait_promotion' };

const canElect = afterPromotion([aLeader(), ...others(promoted)]);
const downFor = (ms: number) => ({ flags: 's_down,o_down,master', 's-down-time': ms });
const splitVote = afterPromotion([aLeader(), ...others(promoted, downFor(12_000))]);
const isLong = afterPromotion(
  [aLeader({}, 'slave,promoted'), ...minority],
  'replica',
  aNode(promoted, { role: 'master', replicates: undefined }),
);
const tied = afterPromotion([aLeader(), reporting(2, old), silent], 'master');
const unqueried = { ...canElect, sentinels: [aLeader(), reporting(2, promoted), silent] };

describe('stuckLeaders()', () => {
  it.each<[string, Snapshot, StuckLeader['kind'] | undefined]>([
    ['the others are a minority', withoutQuorum, 'no-failover'],
    ['the old master was never demoted', afterPromotion([aLeader(), ...minority], 'master'), 'no-failover'],
    [
      'the quorum needs the leader',
      afterPromotion([aLeader(), ...others(promoted, { quorum: 3 })]),
      'no-failover',
    ],
    ['no other sentinel runs', afterPromotion([aLeader(), deadSentinel(2), deadSentinel(3)]), 'no-failover'],
    [
      'the others can promote no replica',
      afterPromotion([aLeader(), ...others(promoted, {}, { flags: 's_down,slave' })]),
      'no-failover',
    ],
    [
      'the others may promote a replica that they do not list',
      afterPromotion([aLeader(), ...others(promoted, { 'num-slaves': 3 }, { flags: 's_down,slave' })]),
      undefined,
    ],
    ['the others can elect a leader', canElect, undefined],
    ['their election has failed', splitVote, 'failed-attempt'],
    [
      'one of them has only just marked the node as down',
      afterPromotion([
        aLeader(),
        reporting(2, promoted, downFor(12_000)),
        reporting(3, promoted, downFor(1000)),
      ]),
      undefined,
    ],
    [
      'they are retrying',
      afterPromotion([
        aLeader(),
        reporting(2, promoted, { ...downFor(61_000), ...leading }),
        reporting(3, promoted, downFor(61_000)),
      ]),
      undefined,
    ],
    [
      'they can do so when TILT mode has ended',
      afterPromotion([
        aLeader(),
        reporting(2, promoted),
        { ...reporting(3, promoted), info: infoRow({ sentinel_tilt: 1 }) },
      ]),
      undefined,
    ],
    [
      'another sentinel runs a forced failover',
      afterPromotion([aLeader(), reporting(2, promoted, leading), deadSentinel(3)]),
      undefined,
    ],
    ['the failover is only long', isLong, undefined],
    [
      'the leader has not marked the node as down yet',
      afterPromotion([aLeader({}, 'slave,disconnected,promoted'), ...minority]),
      undefined,
    ],
    [
      'the node that is down was not promoted',
      afterPromotion([aLeader({}, 's_down,slave'), ...minority]),
      undefined,
    ],
    ['the promotion can still time out', afterPromotion([aLeader(leading), ...minority]), undefined],
    [
      'only the leader is cut off from the node',
      { ...isLong, sentinels: [aLeader(), ...minority] },
      undefined,
    ],
    ['a running sentinel cannot be queried', unqueried, 'unknown'],
    ['the others have promoted the old master', superseded, 'superseded'],
    ['one other sentinel has promoted the old master', tied, 'superseded'],
    [
      'the leader has not adopted the later epoch yet',
      afterPromotion([aLeader({ 'config-epoch': 2 }), ...others(old)], 'master'),
      'superseded',
    ],
    [
      'the others have missed the failover',
      afterPromotion([aLeader({ 'config-epoch': 4 }), reporting(2, old), deadSentinel(3)], 'master'),
      undefined,
    ],
    [
      'the others report the old master, which is a replica',
      afterPromotion([aLeader(), ...others(old)]),
      undefined,
    ],
    [
      'the others report the old master, which is down too',
      { ...superseded, nodes: [deadNode(old), ...superseded.nodes.slice(1)] },
      undefined,
    ],
    [
      'the others have promoted a third node, which the leader will adopt',
      afterPromotion([aLeader(), ...others(third, { 'config-epoch': 4 })], 'master'),
      undefined,
    ],
  ])('%s', (_, snapshot, kind) => {
    expect(stuckLeaders(snapshot).map((one) => one.kind)).toEqual(kind ? [kind] : []);
  });
});

describe('the advice', () => {
  it.each<[string, Snapshot, RegExp]>([
    [
      'a restart',
      withoutQuorum,
      /^No writes are possible\. .* Restart sentinel 10.0.1.1:26379, unless you can start/,
    ],
    [
      'a restart, after a split vote',
      splitVote,
      /^No writes are possible\. .* Restart sentinel 10.0.1.1:26379,/,
    ],
    [
      'a reset',
      superseded,
      /^Master 10.0.0.1:6379 accepts writes\. .* Reset sentinel 10.0.1.1:26379 before 10.0.0.2/,
    ],
    [
      'a reset, with one vote for each master',
      tied,
      /^Master 10.0.0.1:6379 accepts writes\. .* Reset sentinel/,
    ],
    ['another query', unqueried, /Run the doctor where it can query 10.0.1.3:26379 too\.$/],
  ])('is only %s', (_, snapshot, headline) => {
    const [first, ...rest] = runRules(snapshot);
    expect(first).toMatchObject({ rule: 'stuck-failover', severity: 'problem' });
    expect(first?.what).toContain('Sentinel 10.0.1.1:26379');
    expect(headlineOf(snapshot).text).toMatch(headline);
    // The sentinel that cannot be queried has its own finding.
    const advice = rest.filter(({ rule }) => rule !== 'unreachable-address').map(({ todo }) => todo);
    expect(new Set(advice)).toEqual(new Set(['Follow the rule stuck-failover first.']));
    expect(recoveryFor(snapshot)).toBeUndefined();
    expect(stuckFinding(snapshot)).toEqual(first);
  });

  it('resets the leader alone', () => {
    expect(runRules({ ...superseded, name: 'a*' })[0]?.commands).toEqual([
      { at: { host: '10.0.1.1', port: 26_379 }, args: ['SENTINEL', 'RESET', 'a[*]'] },
    ]);
  });

  it.each<[string, Snapshot, boolean]>([
    ['refuses connections', withoutQuorum, false],
    ['is silent, before a restart', afterPromotion([aLeader(), reporting(2, promoted), silent]), true],
    ['is silent, before a reset', tied, true],
  ])('says whether to stop a sentinel that %s', (_, snapshot, expected) => {
    expect(runRules(snapshot)[0]?.todo.includes('Stop sentinel 10.0.1.3:26379')).toBe(expected);
  });

  it.each<[string, Snapshot, string]>([
    ['the others can elect a leader', canElect, 'Wait a few seconds for the failover in progress'],
    ['the failover is only long', isLong, 'A failover is in progress.'],
  ])('is to wait if %s', (_, snapshot, headline) => {
    expect(headlineOf(snapshot).text).toContain(headline);
    const underWay = runRules(snapshot).find(({ rule }) => rule === 'failover-under-way');
    expect(underWay?.todo).toContain('Do not run SENTINEL RESET');
    expect(stuckFinding(snapshot)).toBeUndefined();
  });
});
