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
  summary: 'Sentinels that do not know the same others, do not reach each other, or share an id.',
  check: (snapshot) => [...sharedIds(snapshot), ...estranged(snapshot), ...differentLists(snapshot)],
};

const patience =
  'They learn of each other through the nodes, within two seconds: run this again then. A sentinel that still lacks some is not let in at the nodes, or may not use the channel __sentinel__:hello there.';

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
      what: `The sentinels do not know the same others: ${views.join(', ')}.`,
      why: 'Who leads a failover needs the votes of a majority of those it knows. With different lists there are different majorities.',
      todo: surplus
        ? resetSentinels(missing ? patience : '', snapshot, 'Were the others removed for good?')
        : patience,
      about: addressesOf([...groups.values()].flat()),
    },
  ];
}

/** Sentinels with different passwords answer us, but refuse each other's PING and take each other for down. */
function estranged(snapshot: Snapshot): Finding[] {
  const shunned = monitoringSentinels(snapshot).filter((one) =>
    viewsOfSentinel(snapshot, one).some((row) => hasFlag(row, 's_down')),
  );
  if (shunned.length === 0) return [];
  return [
    {
      severity: 'problem',
      what: `Other sentinels take ${list(addressesOf(shunned))} for down, and we get answers there.`,
      why: 'They get no votes from there, and without a majority there is no failover.',
      todo: 'If sentinels ask for a password, they need it for each other: the same requirepass everywhere, or sentinel sentinel-user and sentinel-pass in their configuration. Otherwise a firewall or TLS (tls-replication) is in the way.',
      about: addressesOf(shunned),
    },
  ];
}

/** A sentinel ignores messages that carry its own id. */
function sharedIds({ sentinels }: Snapshot): Finding[] {
  const known = sentinels.filter(({ id }) => id !== undefined);
  const groups = [...groupBy(known, ({ id }) => id ?? '').values()];
  return groups.filter((group) => group.length > 1).map(describeTwins);
}

function describeTwins(group: readonly SentinelSnapshot[]): Finding {
  return {
    severity: 'problem',
    what: `The sentinels ${list(addressesOf(group))} have the same id.`,
    why: 'They ignore each other, and the others take them for a single one: there are fewer votes than sentinels.',
    todo: `Their sentinel.conf was copied. Stop ${list(addressesOf(group.slice(1)))}, delete the line "sentinel myid" in the sentinel.conf there, and start again: a new id is made.`,
    about: addressesOf(group),
  };
}
