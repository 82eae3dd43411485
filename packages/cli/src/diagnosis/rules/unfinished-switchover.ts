import { formatAddress } from '@switchmaster/core';
import { leftoverSettings, settingNames } from '../../temporary-settings/fixes.ts';
import { fromNode } from '../evidence.ts';
import type { Rule } from '../rule.ts';
import { list } from '../../terminal/format.ts';

export const unfinishedSwitchover: Rule = {
  name: 'unfinished-switchover',
  summary: 'Temporary settings of a switchover that was killed.',
  evidence: [fromNode('INFO')],
  blocksSwitchover: false,
  check(snapshot) {
    const left = leftoverSettings(snapshot);
    if (left.length === 0) return [];
    const settings = left.map(({ at, kind, current }) => {
      return `${settingNames[kind]} ${current} at ${formatAddress(at)}`;
    });
    return [
      {
        severity: 'warning',
        what: `A switchover is running, or one that was killed left ${list(settings)}.`,
        why: 'These temporary values change which replica is promoted, suspend the pings to replicas, or delay the detection of a crash.',
        todo: 'If no switchover is running, run "switchmaster repair".',
        about: left.map(({ at }) => formatAddress(at)),
      },
    ];
  },
};
