import type { Rule } from '../rule.ts';
import { stuckFailover } from './stuck-failover.ts';
import { staleMaster } from './stale-master.ts';
import { masterAddress } from './master-address.ts';
import { nodeDown } from './node-down.ts';
import { falseAlarm } from './false-alarm.ts';
import { refusesWrites } from './refuses-writes.ts';
import { noReplica } from './no-replica.ts';
import { noEligibleReplica } from './no-eligible-replica.ts';
import { replicaLink } from './replica-link.ts';
import { replicaPriority } from './replica-priority.ts';
import { ckquorum } from './ckquorum.ts';
import { quorum } from './quorum.ts';
import { tilt } from './tilt.ts';
import { unreachableAddress } from './unreachable-address.ts';
import { ownRights } from './own-rights.ts';
import { serverRights } from './server-rights.ts';
import { clientUsers } from './client-users.ts';
import { masterAuth } from './master-auth.ts';
import { protectedMode } from './protected-mode.ts';
import { certificateName } from './certificate-name.ts';
import { certificateExpiry } from './certificate-expiry.ts';
import { nameUnknown } from './name-unknown.ts';
import { unfinishedSwitchover } from './unfinished-switchover.ts';
import { failoverUnderWay } from './failover-under-way.ts';
import { leftoverSentinel } from './leftover-sentinel.ts';
import { sentinelCount } from './sentinel-count.ts';
import { sentinelPeers } from './sentinel-peers.ts';
import { sentinelSettings } from './sentinel-settings.ts';
import { configEpoch } from './config-epoch.ts';
import { wrongMaster } from './wrong-master.ts';
import { replicaLag } from './replica-lag.ts';
import { unconfirmedReplica } from './unconfirmed-replica.ts';
import { nodeSettings } from './node-settings.ts';
import { minReplicas } from './min-replicas.ts';
import { persistence } from './persistence.ts';
import { backlogSize } from './backlog-size.ts';
import { pingPeriod } from './ping-period.ts';
import { noConfigFile } from './no-config-file.ts';
import { failoverTimeout } from './failover-timeout.ts';
import { downAfter } from './down-after.ts';
import { paused } from './paused.ts';
import { secondAddress } from './second-address.ts';
import { secondName } from './second-name.ts';
import { renamedCommands } from './renamed-commands.ts';
import { writableReplica } from './writable-replica.ts';
import { singleHost } from './single-host.ts';
import { mixedVersions } from './mixed-versions.ts';

/** All rules. Findings of the same severity appear in this order: current faults first, then risks. */
export const rules: readonly Rule[] = [
  stuckFailover,
  staleMaster,
  masterAddress,
  secondName,
  secondAddress,
  nodeDown,
  falseAlarm,
  refusesWrites,
  noReplica,
  replicaLink,
  replicaPriority,
  noEligibleReplica,
  ckquorum,
  quorum,
  tilt,
  unreachableAddress,
  ownRights,
  serverRights,
  renamedCommands,
  clientUsers,
  masterAuth,
  protectedMode,
  certificateName,
  certificateExpiry,
  nameUnknown,
  paused,
  unfinishedSwitchover,
  failoverUnderWay,
  leftoverSentinel,
  sentinelCount,
  sentinelPeers,
  sentinelSettings,
  configEpoch,
  wrongMaster,
  replicaLag,
  unconfirmedReplica,
  writableReplica,
  nodeSettings,
  minReplicas,
  persistence,
  backlogSize,
  pingPeriod,
  noConfigFile,
  failoverTimeout,
  downAfter,
  singleHost,
  mixedVersions,
];
