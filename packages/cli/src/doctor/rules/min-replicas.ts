import { type Advice, persist } from '../advice.ts';
import { toNumber } from '../../replies.ts';
import type { Finding, Rule } from '../rule.ts';
import { addressesOf, type NodeSnapshot } from '../snapshot.ts';
import { count, list } from '../format.ts';

export const minReplicas: Rule = {
  name: 'min-replicas',
  summary: 'No min-replicas-to-write, or one that stops all writes when a node is down.',
  check({ nodes }) {
    const replicas = nodes.length - 1;
    const asked = nodes.filter(({ config }) => config.has('min-replicas-to-write'));
    const those = (isMeant: (minimum: number) => boolean): NodeSnapshot[] =>
      replicas > 0 ? asked.filter((node) => isMeant(minimumOf(node))) : [];
    const findings: [
      readonly NodeSnapshot[],
      (nodes: readonly NodeSnapshot[], replicas: number) => Finding,
    ][] = [
      [those((minimum) => minimum === 0), replicas > 1 ? unbounded : unboundable],
      [those((minimum) => minimum > replicas), refusing],
      [those((minimum) => minimum === replicas), brittle],
    ];
    return findings.flatMap(([found, describe]) => (found.length > 0 ? [describe(found, replicas)] : []));
  },
};

/** In Redis 7, a `min-replicas-max-lag` of 0 turns the check off as well. */
function minimumOf({ config }: NodeSnapshot): number {
  if (config.get('min-replicas-max-lag') === '0') return 0;
  return toNumber(config.get('min-replicas-to-write')) ?? 0;
}

const whyUnbounded =
  'A master that the network has cut off goes on acknowledging writes, and all of them are lost when it is demoted. No client can know.';

function unbounded(nodes: readonly NodeSnapshot[]): Finding {
  return {
    severity: 'warning',
    what: `min-replicas-to-write is 0 at ${list(addressesOf(nodes))}.`,
    why: whyUnbounded,
    todo: setting('Have it refuse writes while no replica is connected.', nodes, 1),
    about: addressesOf(nodes),
  };
}

/** With 1 the replica that is promoted after a crash would take no write: it has no replica itself. */
function unboundable(nodes: readonly NodeSnapshot[]): Finding {
  return {
    severity: 'note',
    what: `min-replicas-to-write is 0 at ${list(addressesOf(nodes))}, and with a single replica it has to be.`,
    why: whyUnbounded,
    todo: 'Add a second replica. Run this again then: it gives the setting.',
    about: addressesOf(nodes),
  };
}

function refusing(nodes: readonly NodeSnapshot[], replicas: number): Finding {
  return {
    severity: 'problem',
    what: `min-replicas-to-write asks for more than the ${count(replicas, 'replica')} there ${replicas === 1 ? 'is' : 'are'}, at ${list(addressesOf(nodes))}.`,
    why: 'As a master such a node refuses every write (NOREPLICAS).',
    todo: setting(
      'Add replicas, or lower it. It has to be less than their number, so that one of them may fail.',
      nodes,
      replicas - 1,
    ),
    about: addressesOf(nodes),
  };
}

function brittle(nodes: readonly NodeSnapshot[], replicas: number): Finding {
  return {
    severity: 'warning',
    what: `min-replicas-to-write is as large as the number of replicas, ${replicas}, at ${list(addressesOf(nodes))}.`,
    why: 'When any node crashes one replica is missing, and the master refuses every write (NOREPLICAS) until that node is back.',
    todo: setting('Add a replica, or lower it.', nodes, replicas - 1),
    about: addressesOf(nodes),
  };
}

function setting(say: string, nodes: readonly NodeSnapshot[], minimum: number): Advice {
  const lag = minimum > 0 ? [['CONFIG', 'SET', 'min-replicas-max-lag', 10]] : [];
  return {
    text: say,
    commands: persist(nodes, ['CONFIG', 'SET', 'min-replicas-to-write', minimum], ...lag),
  };
}
