import { type Advice, persist } from '../advice.ts';
import type { Finding, Rule } from '../rule.ts';
import { addressesOf, isQueryable, type NodeSnapshot, type SentinelSnapshot } from '../snapshot.ts';
import { list } from '../format.ts';

export const protectedMode: Rule = {
  name: 'protected-mode',
  summary: 'Nodes and sentinels that let in nobody from other machines.',
  check({ nodes, sentinels }) {
    const closed = nodes.filter((node) => isClosed(node) || isProtected(node));
    return [
      ...describe(closed, {
        text: 'Set a password (requirepass and masterauth, or ACL users), or turn protected mode off.',
        question: 'May everybody in this network read and write the data?',
        commands: persist(closed.filter(isQueryable), ['CONFIG', 'SET', 'protected-mode', 'no']),
      }),
      ...describe(
        sentinels.filter(isProtected),
        'Set a password (requirepass) or, in a network you trust, protected-mode no in their configuration files, and start them again: sentinels have no CONFIG SET for it.',
      ),
    ];
  },
};

function describe(closed: readonly (NodeSnapshot | SentinelSnapshot)[], todo: Advice | string): Finding[] {
  if (closed.length === 0) return [];
  return [
    {
      severity: 'problem',
      what: `Protected mode is on, and no password set, at ${list(addressesOf(closed))}.`,
      why: 'Only its own machine is let in. Sentinels, replicas and clients elsewhere are refused (DENIED).',
      todo,
      about: addressesOf(closed),
    },
  ];
}

function isProtected({ failure }: NodeSnapshot | SentinelSnapshot): boolean {
  return failure?.reason === 'protected';
}

/** Before Redis 7.0 a node that has been told where to listen (`bind`) is not protected. */
function isClosed({ config, allowsAnonymous, info }: NodeSnapshot): boolean {
  const major = Number.parseInt(info.get('redis_version') ?? '7', 10);
  const isBound = major < 7 && Boolean(config.get('bind'));
  return config.get('protected-mode') === 'yes' && allowsAnonymous === true && !isBound;
}
