import { runAt } from '../advice.ts';
import { fromSentinel } from '../evidence.ts';
import type { Finding, Rule } from '../rule.ts';
import { toNumber } from '../../servers/replies.ts';
import { configuredDownAfter, currentDownAfter, savedSettings } from '../../temporary-settings/down-after.ts';
import { addressesOf, type SentinelSnapshot, monitoringSentinels } from '../../snapshot/snapshot.ts';
import { list } from '../../terminal/format.ts';

const settings = ['quorum', 'down-after-milliseconds', 'failover-timeout', 'parallel-syncs'];

export const sentinelSettings: Rule = {
  name: 'sentinel-settings',
  summary: 'Sentinels that differ in quorum, down-after-milliseconds, failover-timeout or parallel-syncs.',
  evidence: [fromSentinel('SENTINEL MASTER')],
  blocksSwitchover: false,
  check: (snapshot) =>
    settings
      .filter((setting) => !monitoringSentinels(snapshot).some((one) => isTemporary(setting, one)))
      .flatMap((setting) => differences(setting, monitoringSentinels(snapshot), snapshot.name)),
};

/** Other rules report the values that switchmaster's own commands set. */
function isTemporary(setting: string, { master }: SentinelSnapshot): boolean {
  if (setting === 'parallel-syncs') return savedSettings(master) !== undefined;
  return setting === 'down-after-milliseconds' && configuredDownAfter(master) !== currentDownAfter(master);
}

function differences(setting: string, sentinels: readonly SentinelSnapshot[], name: string): Finding[] {
  const groups = Map.groupBy(sentinels, ({ master }) => master.get(setting) ?? '');
  if (groups.size < 2) return [];
  const common = [...groups].toSorted(([, a], [, b]) => b.length - a.length)[0]?.[0] ?? '';
  const number = toNumber(common);
  const others = sentinels.filter(({ master }) => master.get(setting) !== common);
  const values = [...groups].map(([value, group]) => `${value} at ${list(addressesOf(group))}`);
  return [
    {
      severity: 'warning',
      what: `The sentinels have different values of ${setting}: ${list(values)}.`,
      why: 'Each sentinel uses its own value, so a failover behaves differently depending on which one leads it.',
      todo: {
        text: 'Use the same value on every sentinel.',
        question: `Is ${common} the right value?`,
        commands: number === undefined ? [] : runAt(others, ['SENTINEL', 'SET', name, setting, number]),
      },
      about: addressesOf(sentinels),
    },
  ];
}
