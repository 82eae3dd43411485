import { resetSentinels } from '../sentinel-reset.ts';
import type { Finding, Rule } from '../rule.ts';
import {
  addressesOf,
  hasFlag,
  type SentinelSnapshot,
  type Snapshot,
  viewsOfSentinel,
  monitoringSentinels,
} from '../snapshot.ts';
import { groupBy, list, plural } from '../format.ts';

export const sentinelPeers: Rule = {
  name: 'sentinel-peers',
  summary: 'Sentinels that do not know or reach each other, or that share an ID.',
  check: (snapshot) => [...sharedIds(snapshot), ...markedDownByPeers(snapshot), ...differentLists(snapshot)],
};

const discoveryHint =
  'Sentinels discover each other through the nodes within 2 s, so run the doctor again. If some are still missing, check that each can log in to the nodes and use the channel __sentinel__:hello.';

function differentLists(snapshot: Snapshot): Finding[] {
  const sentinels = monitoringSentinels(snapshot);
  const groups = groupBy(sentinels, ({ peers }) => String(peers.length));
  const missing = sentinels.some(({ peers }) => peers.length + 1 < sentinels.length);
  const surplus = sentinels.some(({ peers }) => peers.length + 1 > sentinels.length);
  if (groups.size < 2 && !missing) return [];
  const views = [...groups].map(
    ([number, group]) =>
      `${list(addressesOf(group))} ${plural(group, 'knows', 'know')} ${number === '0' ? 'none' : number}`,
  );
  return [
    {
      severity: 'warning',
      what: `The sentinels know different numbers of other sentinels: ${views.join(', ')}.`,
      why: 'A leader needs votes from a majority of the sentinels that it knows, so they disagree on what a majority is.',
      todo: surplus
        ? resetSentinels(
            missing ? discoveryHint : 'Make them forget the sentinels that no longer exist.',
            snapshot,
            'Were the extra sentinels decommissioned?',
          )
        : discoveryHint,
      about: addressesOf([...groups.values()].flat()),
    },
  ];
}

/** Sentinels with different passwords reject each other's `PING`, and mark each other as down. */
function markedDownByPeers(snapshot: Snapshot): Finding[] {
  const marked = monitoringSentinels(snapshot).filter((one) =>
    viewsOfSentinel(snapshot, one).some((row) => hasFlag(row, 's_down')),
  );
  if (marked.length === 0) return [];
  return [
    {
      severity: 'problem',
      what: `Other sentinels mark ${list(addressesOf(marked))} as down, but ${plural(marked, 'it responds', 'they respond')} from here.`,
      why: 'They get no votes from such a sentinel, and a failover needs a majority.',
      todo: 'If the sentinels require a password, use the same requirepass everywhere, or set sentinel-user and sentinel-pass in each sentinel.conf. Otherwise check firewalls and tls-replication.',
      about: addressesOf(marked),
    },
  ];
}

/** A sentinel ignores messages that carry its own id. */
function sharedIds({ sentinels }: Snapshot): Finding[] {
  const known = sentinels.filter(({ id }) => id !== undefined);
  const groups = [...groupBy(known, ({ id }) => id ?? '').values()];
  return groups.filter((group) => group.length > 1).map(describeSharedId);
}

function describeSharedId(group: readonly SentinelSnapshot[]): Finding {
  return {
    severity: 'problem',
    what: `The sentinels ${list(addressesOf(group))} have the same ID.`,
    why: 'They ignore each other, and the other sentinels count them as one, so there are fewer votes than sentinels.',
    todo: `Their sentinel.conf was copied. Stop ${list(addressesOf(group.slice(1)))}, delete the line "sentinel myid" from its sentinel.conf, and restart it to generate a new ID.`,
    about: addressesOf(group),
  };
}
