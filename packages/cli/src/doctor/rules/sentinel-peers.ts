import { forget } from '../forgetting.ts';
import type { Finding, Rule } from '../rule.ts';
import {
  addressesOf,
  hasFlag,
  type SentinelFacts,
  type Survey,
  viewsOfSentinel,
  watching,
} from '../survey.ts';
import { groupBy, list, verb } from '../words.ts';

export const sentinelPeers: Rule = {
  name: 'sentinel-peers',
  summary: 'Sentinels that do not know the same others, do not reach each other, or share an id.',
  check: (survey) => [...sharedIds(survey), ...estranged(survey), ...differentLists(survey)],
};

const patience =
  'They learn of each other through the nodes, within two seconds: run this again then. A sentinel that still lacks some is not let in at the nodes, or may not use the channel __sentinel__:hello there.';

function differentLists(survey: Survey): Finding[] {
  const sentinels = watching(survey);
  const groups = groupBy(sentinels, ({ peers }) => String(peers.length));
  const missing = sentinels.some(({ peers }) => peers.length + 1 < sentinels.length);
  const surplus = sentinels.some(({ peers }) => peers.length + 1 > sentinels.length);
  if (groups.size < 2 && !missing) return [];
  const views = [...groups].map(
    ([number, group]) =>
      `${list(addressesOf(group))} ${verb(group, 'knows', 'know')} ${number === '0' ? 'none' : number}`,
  );
  return [
    {
      severity: 'warning',
      what: `The sentinels do not know the same others: ${views.join(', ')}.`,
      why: 'Who leads a failover needs the votes of a majority of those it knows. With different lists there are different majorities.',
      todo: surplus ? forget(missing ? patience : '', survey, 'Were the others removed for good?') : patience,
      about: addressesOf([...groups.values()].flat()),
    },
  ];
}

/** Sentinels with different passwords answer us, but refuse each other's PING and take each other for down. */
function estranged(survey: Survey): Finding[] {
  const shunned = watching(survey).filter((one) =>
    viewsOfSentinel(survey, one).some((row) => hasFlag(row, 's_down')),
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
function sharedIds({ sentinels }: Survey): Finding[] {
  const known = sentinels.filter(({ id }) => id !== undefined);
  const groups = [...groupBy(known, ({ id }) => id ?? '').values()];
  return groups.filter((group) => group.length > 1).map(describeTwins);
}

function describeTwins(group: readonly SentinelFacts[]): Finding {
  return {
    severity: 'problem',
    what: `The sentinels ${list(addressesOf(group))} have the same id.`,
    why: 'They ignore each other, and the others take them for a single one: there are fewer votes than sentinels.',
    todo: `Their sentinel.conf was copied. Stop ${list(addressesOf(group.slice(1)))}, delete the line "sentinel myid" in the sentinel.conf there, and start again: a new id is made.`,
    about: addressesOf(group),
  };
}
