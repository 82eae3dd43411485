import { isIP } from 'node:net';
import { formatAddress } from '@switchmaster/core';
import { sameAddress } from '@switchmaster/core/internal';
import type { Row } from '../../servers/replies.ts';
import { persist } from '../advice.ts';
import { list } from '../../terminal/format.ts';
import { listedNames, listedTwice } from '../../snapshot/listed-twice.ts';
import { announcedHost, fromSentinel } from '../evidence.ts';
import type { Finding, Rule } from '../rule.ts';
import { resetSentinels } from '../sentinel-reset.ts';
import { masterOf, type NodeSnapshot, priorityOf, type Snapshot } from '../../snapshot/snapshot.ts';

const why =
  'A sentinel that promotes a node with two addresses makes it a replica of itself, which stops all writes and can lose some.';

export const secondAddress: Rule = {
  name: 'second-address',
  summary: 'Nodes that the sentinels list under two addresses, or will after a failover.',
  evidence: [fromSentinel('SENTINEL REPLICAS'), announcedHost],
  blocksSwitchover: false,
  check(snapshot) {
    // The rule `stale-master` reports a master that is also listed as a replica.
    const entries = snapshot.sentinels.flatMap(({ replicas }) => listedTwice(replicas)).flat();
    const replicas = [...Map.groupBy(entries, (row) => row.get('runid') ?? '').values()];
    const master = masterOf(snapshot);
    return [
      ...replicas.map((rows) => describeReplica(rows, snapshot)),
      ...(master && announcesOtherHost(master, snapshot) ? [describeMaster(master, snapshot)] : []),
    ];
  },
};

function describeReplica(entries: readonly Row[], snapshot: Snapshot): Finding {
  const addresses = [...new Set(listedNames(entries))];
  return {
    severity: entries.every((row) => row.get('slave-priority') === '0') ? 'note' : 'problem',
    what: `The sentinels list one replica as ${list(addresses)} (same run_id).`,
    why,
    todo: resetSentinels('Make the sentinels forget the address that it does not announce.', snapshot),
    about: addresses,
  };
}

/** A former master stays listed under its monitored address, and is discovered again under the one that it announces. */
function announcesOtherHost({ address, config }: NodeSnapshot, snapshot: Snapshot): boolean {
  const announced = config.get('replica-announce-ip');
  if (announced === undefined || sameAddress({ ...address, host: announced }, address)) return false;
  if (announced === '') return isHostName(address.host);
  return !isHostName(announced) || listsHostNames(snapshot);
}

/** Without `announce-hostnames`, Sentinel lists only IP addresses, whatever the servers announce. */
function listsHostNames({ sentinels }: Snapshot): boolean {
  const rows = sentinels.flatMap(({ master, replicas, peers }) => [master, ...replicas, ...peers]);
  return rows.flatMap((row) => row.get('ip') ?? []).some(isHostName);
}

function isHostName(host: string): boolean {
  return isIP(host) === 0;
}

function describeMaster(master: NodeSnapshot, snapshot: Snapshot): Finding {
  const { host } = master.address;
  const address = formatAddress(master.address);
  const announced = master.config.get('replica-announce-ip') || 'its IP address';
  return {
    severity: priorityOf(snapshot, master) === '0' ? 'note' : 'warning',
    what: `The sentinels know the master as ${address}, but it announces ${announced}. After a failover, they will list it twice.`,
    why,
    todo: {
      text: `Make it announce ${host}. To keep ${announced} instead, run a switchover, wait 10 s, and run the doctor again.`,
      question: `Does ${host} always lead to this node, also after a failover?`,
      commands: persist([master], ['CONFIG', 'SET', 'replica-announce-ip', host]),
    },
    about: [address],
  };
}
