import { formatAddress } from '@switchmaster/core';
import { originalPingPeriod, pingPeriodSetting } from '../../temporary-settings/encoding.ts';
import { persist } from '../advice.ts';
import { fromNode } from '../evidence.ts';
import type { Rule } from '../rule.ts';

const defaultSeconds = 10;

export const pingPeriod: Rule = {
  name: 'ping-period',
  summary: 'A repl-ping-replica-period above repl-timeout.',
  evidence: [fromNode('CONFIG GET')],
  blocksSwitchover: false,
  check: ({ nodes }) =>
    nodes.flatMap((node) => {
      // The rule `unfinished-switchover` reports the temporary part of the value.
      const period = originalPingPeriod(Number(node.config.get(pingPeriodSetting) ?? 0));
      // Any node can become a replica of this one.
      const timeout = Math.min(...nodes.map(({ config }) => Number(config.get('repl-timeout') ?? Infinity)));
      if (period <= timeout) return [];
      const seconds = Math.min(defaultSeconds, Math.ceil(timeout / 2));
      return {
        severity: 'note',
        what: `${pingPeriodSetting} is ${period} at ${formatAddress(node.address)}, above the repl-timeout of ${timeout}.`,
        why: "While this node is the master, only writes and the sentinels' hello messages keep its replicas from timing out.",
        todo: { text: 'Lower it.', commands: persist([node], ['CONFIG', 'SET', pingPeriodSetting, seconds]) },
        about: [formatAddress(node.address)],
      };
    }),
};
