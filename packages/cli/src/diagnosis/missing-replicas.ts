import { addressesOf, isConnected, replicasOf, type Snapshot } from '../snapshot/snapshot.ts';
import { masterAuth } from './rules/master-auth.ts';
import { nodeDown } from './rules/node-down.ts';
import { replicaLag } from './rules/replica-lag.ts';
import { replicaLink } from './rules/replica-link.ts';
import { staleMaster } from './rules/stale-master.ts';
import { wrongMaster } from './rules/wrong-master.ts';
import { type Diagnosis, runRules } from './run-rules.ts';

/** The most specific cause comes first. A running node comes before one that is down, which may take longer to return. */
const causeRules = [wrongMaster, staleMaster, masterAuth, replicaLink, replicaLag, nodeDown];

/** The findings that say why replicas do not count towards `min-replicas-to-write`. A backup cannot wait, so it comes first. */
export function whyReplicasAreMissing(snapshot: Snapshot): Diagnosis[] {
  const missing = addressesOf(replicasOf(snapshot).filter((node) => !isConnected(snapshot, node)));
  return causeRules
    .flatMap((rule) => runRules(snapshot, [rule]))
    .filter(({ about }) => about.some((address) => missing.includes(address)))
    .toSorted((a, b) => Number(b.backup !== undefined) - Number(a.backup !== undefined));
}
