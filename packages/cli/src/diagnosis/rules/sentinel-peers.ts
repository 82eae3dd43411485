import { withCertificateAdvice } from '../certificate-names.ts';
import { resetSentinels } from '../sentinel-reset.ts';
import { fromSentinel } from '../evidence.ts';
import type { Finding, Rule } from '../rule.ts';
import {
  addressesOf,
  hasFlag,
  type SentinelSnapshot,
  type Snapshot,
  viewsOfSentinel,
  monitoringSentinels,
} from '../../snapshot/snapshot.ts';
import { list, plural } from '../../terminal/format.ts';

export const sentinelPeers: Rule = {
  name: 'sentinel-peers',
  summary: 'Sentinels that do not know or reach each other, or that share an ID.',
  evidence: [fromSentinel('SENTINEL SENTINELS')],
  blocksSwitchover: false,
  check: (snapshot) => [...sharedIds(snapshot), ...markedDownByPeers(snapshot), ...differentLists(snapshot)],
};

const discoveryHint =
  'Sentinels discover each other through the nodes within 2 s, so run the doctor again. If some sentinels are still missing, check that every sentinel can log in to the nodes and use the channel __sentinel__:hello.';

function differentLists(snapshot: Snapshot): Finding[] {
  const sentinels = monitoringSentinels(snapshot);
  const groups = Map.groupBy(sentinels, ({ peers }) => String(peers.length));
  const knowsTooFew = sentinels.some(({ peers }) => peers.length + 1 < sentinels.length);
  const knowsTooMany = sentinels.some(({ peers }) => peers.length + 1 > sentinels.length);
  if (groups.size < 2 && !knowsTooFew) return [];
  const descriptions = [...groups].map(
    ([number, group]) =>
      `${list(addressesOf(group))} ${plural(group, 'knows', 'know')} ${number === '0' ? 'none' : number}`,
  );
  return [
    {
      severity: 'warning',
      what: `The sentinels know different numbers of other sentinels: ${descriptions.join(', ')}.`,
      why: 'A leader needs votes from a majority of the sentinels that it knows, so these sentinels require different numbers of votes.',
      todo: knowsTooMany
        ? resetSentinels(
            knowsTooFew
              ? discoveryHint
              : 'Reset the sentinels to remove the entries of sentinels that no longer exist.',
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
      why: "Sentinels cannot get a vote from a sentinel that they cannot reach, and a failover needs votes from a majority. With Valkey's fix for CVE-2026-125944, such a sentinel also learns of a failover about 16 s late. It can then demote the new master, which loses every write since the promotion.",
      todo: withCertificateAdvice(
        snapshot.sentinels,
        marked,
        'If the sentinels require a password, use the same requirepass everywhere, or set sentinel-user and sentinel-pass in each sentinel.conf. Otherwise check sentinel announce-ip, sentinel announce-port, firewalls and tls-replication.',
      ),
      about: addressesOf(marked),
    },
  ];
}

/**
 * Reports sentinels that share an ID. They never discover each other, because a sentinel ignores hello messages that
 * carry its own ID.
 */
function sharedIds({ sentinels }: Snapshot): Finding[] {
  const known = sentinels.filter(({ id }) => id !== undefined);
  const groups = [...Map.groupBy(known, ({ id }) => id ?? '').values()];
  return groups.filter((group) => group.length > 1).map(describeSharedId);
}

function describeSharedId(group: readonly SentinelSnapshot[]): Finding {
  return {
    severity: 'problem',
    what: `The sentinels ${list(addressesOf(group))} have the same ID.`,
    why: 'Sentinels with the same ID ignore each other, and the other sentinels count them as one, so there are fewer votes than sentinels.',
    todo: `This happens when a sentinel.conf is copied. Stop ${list(addressesOf(group.slice(1)))}, delete the line "sentinel myid" from its sentinel.conf, and restart it to generate a new ID.`,
    about: addressesOf(group),
  };
}
