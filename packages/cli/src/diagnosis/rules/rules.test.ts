import { describe, expect, it } from 'vitest';
import { aSentinel, healthySnapshot, row } from '../../../test/healthy-snapshot.ts';
import { brokenSnapshots, unreachable } from '../../../test/broken-snapshots.ts';
import { runRules } from '../run-rules.ts';
import { rules } from './index.ts';

describe('the rules, on broken snapshots', () => {
  it.each(brokenSnapshots)('%s', (_, change, expected) => {
    const found = runRules(healthySnapshot(change));
    expect(found.map(({ severity, rule }) => `${severity} ${rule}`)).toEqual(expected);
  });

  it('every message consists of whole sentences on one line', () => {
    const texts = brokenSnapshots
      .flatMap(([, change]) => runRules(healthySnapshot(change)))
      .flatMap(({ what, why, todo }) => [what, why, todo]);
    expect(
      texts.filter(
        (text) => !/^([^a-z ]|[a-z]+-)[^\n]*[^. ][.]$/.test(text) || /undefined|NaN|Infinity/.test(text),
      ),
    ).toEqual([]);
  });

  it('the table covers every rule', () => {
    const covered = new Set(
      brokenSnapshots.flatMap(([, , expected]) => expected.map((title) => title.split(' ')[1])),
    );
    const missing = rules
      .map(({ name }) => name)
      .filter((name) => !covered.has(name) && name !== 'leftover-sentinel');
    expect(missing).toEqual([]);
  });
});

describe('sentinels that are down', () => {
  const gone = { failure: unreachable, masterAddress: undefined, master: row({}), peers: [], id: undefined };
  const seenDown = aSentinel(1).peers.map((peer) =>
    row({ ...Object.fromEntries(peer), flags: 's_down,sentinel' }),
  );

  it('count against the majority until they are forgotten', () => {
    const found = runRules(
      healthySnapshot({
        sentinels: [aSentinel(1, { peers: seenDown }), aSentinel(2, gone), aSentinel(3, gone)],
      }),
    );
    expect(found.map(({ rule }) => rule)).toEqual(['quorum', 'leftover-sentinel', 'leftover-sentinel']);
  });

  it('are reported as unknown if no other sentinel lists them', () => {
    const unlisted = aSentinel(9, { ...gone, announced: undefined });
    const finding = runRules(healthySnapshot({ sentinels: [...healthySnapshot().sentinels, unlisted] })).find(
      ({ rule }) => rule === 'leftover-sentinel',
    );
    expect(finding?.what).toContain('no other sentinel knows it');
  });
});
