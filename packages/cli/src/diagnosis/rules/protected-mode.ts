import { type Advice, persist } from '../advice.ts';
import { fromNode } from '../evidence.ts';
import type { Finding, Rule } from '../rule.ts';
import {
  addressesOf,
  isQueryable,
  type NodeSnapshot,
  type SentinelSnapshot,
} from '../../snapshot/snapshot.ts';
import { list } from '../../terminal/format.ts';

export const protectedMode: Rule = {
  name: 'protected-mode',
  summary: 'Servers whose protected mode rejects other hosts.',
  evidence: [fromNode('CONFIG GET'), fromNode('ACL GETUSER')],
  blocksSwitchover: false,
  check({ nodes, sentinels }) {
    const affected = nodes.filter((node) => rejectsOtherHosts(node) || isProtected(node));
    return [
      ...describe(affected, {
        text: 'Set a password (requirepass and masterauth, or ACL users), or turn protected mode off.',
        question: 'May everyone on this network read and write the data?',
        commands: persist(affected.filter(isQueryable), ['CONFIG', 'SET', 'protected-mode', 'no']),
      }),
      ...describe(
        sentinels.filter(isProtected),
        'Set requirepass or, on a trusted network, protected-mode no in sentinel.conf, and restart the sentinels. They do not support CONFIG SET.',
      ),
    ];
  },
};

function describe(affected: readonly (NodeSnapshot | SentinelSnapshot)[], todo: Advice | string): Finding[] {
  if (affected.length === 0) return [];
  return [
    {
      severity: 'problem',
      what: `Protected mode is on and no password is set at ${list(addressesOf(affected))}.`,
      why: 'Sentinels, replicas and clients on other hosts are rejected (DENIED).',
      todo,
      about: addressesOf(affected),
    },
  ];
}

function isProtected({ failure }: NodeSnapshot | SentinelSnapshot): boolean {
  return failure?.reason === 'protected';
}

/** Before Redis 7.0, `bind` turns protected mode off. */
function rejectsOtherHosts({ config, allowsAnonymous, info }: NodeSnapshot): boolean {
  const major = Number.parseInt(info.get('redis_version') ?? '7', 10);
  const isBound = major < 7 && Boolean(config.get('bind'));
  return config.get('protected-mode') === 'yes' && allowsAnonymous === true && !isBound;
}
