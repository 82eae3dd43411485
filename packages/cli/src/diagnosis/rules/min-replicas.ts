import { type Advice, persist } from '../advice.ts';
import { toNumber } from '../../servers/replies.ts';
import { fromNode, listedReplica } from '../evidence.ts';
import type { Finding, Rule } from '../rule.ts';
import { addressesOf, type NodeSnapshot } from '../../snapshot/snapshot.ts';
import { count, list } from '../../terminal/format.ts';

export const minReplicas: Rule = {
  name: 'min-replicas',
  summary:
    'A min-replicas-to-write that is 0, stops writes when one node is down, or waits for repl-diskless-sync-delay.',
  evidence: [fromNode('CONFIG GET'), listedReplica],
  blocksSwitchover: true,
  check({ nodes }) {
    const replicas = nodes.length - 1;
    const known = nodes.filter(({ config }) => config.has('min-replicas-to-write'));
    const nodesWhere = (matches: (minimum: number) => boolean): NodeSnapshot[] =>
      replicas > 0 ? known.filter((node) => matches(minimumOf(node))) : [];
    const findings: [
      readonly NodeSnapshot[],
      (nodes: readonly NodeSnapshot[], replicas: number) => Finding,
    ][] = [
      [nodesWhere((minimum) => minimum === 0), replicas > 1 ? disabled : disabledWithOneReplica],
      [nodesWhere((minimum) => minimum > replicas), tooHigh],
      [nodesWhere((minimum) => minimum === replicas), noSpareReplica],
      [nodesWhere((minimum) => minimum > 0).filter((node) => syncDelayOf(node) > 0), delayedSync],
    ];
    return findings.flatMap(([found, describe]) => (found.length > 0 ? [describe(found, replicas)] : []));
  },
};

/** In Redis 7, a `min-replicas-max-lag` of 0 turns the check off as well. */
function minimumOf({ config }: NodeSnapshot): number {
  if (config.get('min-replicas-max-lag') === '0') return 0;
  return toNumber(config.get('min-replicas-to-write')) ?? 0;
}

/** How many seconds the node waits before it starts a full synchronization. */
function syncDelayOf({ config }: NodeSnapshot): number {
  return config.get('repl-diskless-sync') === 'yes'
    ? (toNumber(config.get('repl-diskless-sync-delay')) ?? 0)
    : 0;
}

const whyDisabled =
  'A master that is cut off by a network partition keeps acknowledging writes. They are all lost when it is demoted.';

function disabled(nodes: readonly NodeSnapshot[]): Finding {
  return {
    severity: 'warning',
    what: `min-replicas-to-write is 0 at ${list(addressesOf(nodes))}.`,
    why: `${whyDisabled} Limiting that loss is a trade-off: after each failover, writes then wait until a replica has synchronized, which can include repl-diskless-sync-delay and a copy of all data.`,
    todo: setMinimum('If that loss matters more, reject writes while no replica is connected.', nodes, 1),
    about: addressesOf(nodes),
  };
}

/**
 * With `min-replicas-to-write 1`, the only replica would reject all writes after its promotion, because it would have
 * no replica of its own.
 */
function disabledWithOneReplica(nodes: readonly NodeSnapshot[]): Finding {
  return {
    severity: 'note',
    what: `min-replicas-to-write is 0 at ${list(addressesOf(nodes))}, and must stay 0 with only one replica.`,
    why: whyDisabled,
    todo: 'Add a second replica, then run the doctor again.',
    about: addressesOf(nodes),
  };
}

function tooHigh(nodes: readonly NodeSnapshot[], replicas: number): Finding {
  return {
    severity: 'problem',
    what: `min-replicas-to-write at ${list(addressesOf(nodes))} requires more than the ${count(replicas, 'replica')} in the deployment.`,
    why: 'Whenever one of these nodes is the master, it rejects every write (NOREPLICAS).',
    todo: setMinimum(
      'Add replicas, or lower it to less than the number of replicas, so that one of them can fail.',
      nodes,
      replicas - 1,
    ),
    about: addressesOf(nodes),
  };
}

function noSpareReplica(nodes: readonly NodeSnapshot[], replicas: number): Finding {
  return {
    severity: 'warning',
    what: `min-replicas-to-write at ${list(addressesOf(nodes))} equals the number of replicas, ${replicas}.`,
    why: 'If any node crashes, the master rejects every write (NOREPLICAS) until that node is back.',
    todo: setMinimum('Add a replica, or lower it.', nodes, replicas - 1),
    about: addressesOf(nodes),
  };
}

function delayedSync(nodes: readonly NodeSnapshot[]): Finding {
  const hasAof = nodes.every(({ config }) => config.get('appendonly') === 'yes');
  return {
    severity: 'warning',
    what: `repl-diskless-sync-delay at ${list(addressesOf(nodes))} adds up to ${Math.max(...nodes.map(syncDelayOf))} s to the write pause of a failover.`,
    why: 'With min-replicas-to-write, a new master rejects writes until a replica has synchronized. After SENTINEL FAILOVER, that usually takes a full synchronization, which starts only after this delay.',
    todo: hasAof
      ? {
          text: 'Set the delay to 0.',
          commands: persist(nodes, ['CONFIG', 'SET', 'repl-diskless-sync-delay', 0]),
        }
      : "Set appendonly yes first, then run the doctor again. Keep the delay until then: if the master restarts with old data, it is the only time in which a failover can save the replicas' data.",
    about: addressesOf(nodes),
  };
}

function setMinimum(text: string, nodes: readonly NodeSnapshot[], minimum: number): Advice {
  const lag = minimum > 0 ? [['CONFIG', 'SET', 'min-replicas-max-lag', 10]] : [];
  return {
    text,
    commands: persist(nodes, ['CONFIG', 'SET', 'min-replicas-to-write', minimum], ...lag),
  };
}
