import { formatAddress } from '@switchmaster/core';
import { fromSentinel } from '../evidence.ts';
import type { Rule } from '../rule.ts';
import { sentence } from '../../terminal/format.ts';

export const ckquorum: Rule = {
  name: 'ckquorum',
  summary: 'Sentinels where SENTINEL CKQUORUM fails.',
  evidence: [fromSentinel('SENTINEL CKQUORUM')],
  blocksSwitchover: true,
  check: ({ sentinels }) =>
    sentinels.flatMap(({ address, quorumError }) => {
      if (quorumError === undefined) return [];
      return [
        {
          severity: 'problem' as const,
          what: `SENTINEL CKQUORUM fails at ${formatAddress(address)}: ${sentence(quorumError)}`,
          why: 'This sentinel cannot reach enough other sentinels to authorize a failover.',
          todo: 'Start the missing sentinels, and check the network between them.',
          about: [formatAddress(address)],
        },
      ];
    }),
};
