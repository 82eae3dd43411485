import { runAt } from '../advice.ts';
import type { Finding, Rule } from '../rule.ts';
import { toNumber } from '../../replies.ts';
import { originalDownAfter } from '../../switchover/temporary-settings.ts';
import { addressesOf, type SentinelSnapshot, monitoringSentinels } from '../snapshot.ts';
import { groupBy, list } from '../format.ts';

const settings = ['quorum', 'down-after-milliseconds', 'failover-timeout', 'parallel-syncs'];

export const sentinelSettings: Rule = {
  name: 'sentinel-settings',
  summary:
    'Sentinels with different settings for the same master: quorum, down-after, failover-timeout, parallel-syncs.',
  check: (snapshot) =>
    settings
      // Another rule reports values that a pause or a guard has set.
      .filter(
        (setting) => setting !== 'down-after-milliseconds' || !monitoringSentinels(snapshot).some(isRaised),
      )
      .flatMap((setting) => differences(setting, monitoringSentinels(snapshot), snapshot.name)),
};

function isRaised({ master }: SentinelSnapshot): boolean {
  const downAfterMs = toNumber(master.get('down-after-milliseconds')) ?? 0;
  return originalDownAfter(downAfterMs) !== downAfterMs;
}

function differences(setting: string, sentinels: readonly SentinelSnapshot[], name: string): Finding[] {
  const groups = groupBy(sentinels, ({ master }) => master.get(setting) ?? '');
  if (groups.size < 2) return [];
  const common = [...groups].toSorted(([, a], [, b]) => b.length - a.length)[0]?.[0] ?? '';
  const number = toNumber(common);
  const others = sentinels.filter(({ master }) => master.get(setting) !== common);
  const values = [...groups].map(([value, group]) => `${value} at ${list(addressesOf(group))}`);
  return [
    {
      severity: 'warning',
      what: `The sentinels do not agree on ${setting}: ${list(values)}.`,
      why: 'Each one goes by its own value, so what happens in a failover depends on which of them leads it.',
      todo: {
        text: 'Give all of them the same value.',
        question: `Is ${common} right?`,
        commands: number === undefined ? [] : runAt(others, ['SENTINEL', 'SET', name, setting, number]),
      },
      about: addressesOf(sentinels),
    },
  ];
}
