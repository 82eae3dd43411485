import { formatAddress } from '@switchmaster/core';
import {
  countedSentinels,
  hasFlag,
  type NodeSnapshot,
  type Snapshot,
  monitoringSentinels,
  otherNames,
} from '../../snapshot/snapshot.ts';
import { describeMasterFailure } from '../../snapshot/connection-failure.ts';
import { withoutPeriod } from '../../terminal/format.ts';
import { quote } from '../../terminal/quote.ts';
import { leftoverSettings } from '../../temporary-settings/fixes.ts';
import { canLead, isSameAddress } from './capabilities.ts';

/** The reasons to refuse a switchover, whichever replica is chosen. */
export function preflightBlockers(snapshot: Snapshot, master: NodeSnapshot): string[] {
  return [
    ...checkSentinels(snapshot, master),
    ...checkDeniedQueries(snapshot),
    ...checkOtherSwitchover(snapshot),
    ...checkOtherNames(snapshot),
    ...checkMaster(master),
  ];
}

function checkSentinels(snapshot: Snapshot, master: NodeSnapshot): string[] {
  const sentinels = countedSentinels(snapshot);
  const reachable = monitoringSentinels(snapshot);
  const reasons = reachable
    .filter(({ masterAddress }) => !isSameAddress(masterAddress, master.address))
    .map(({ address, masterAddress }) => {
      const other = masterAddress ? formatAddress(masterAddress) : 'no server';
      return `sentinel ${formatAddress(address)} reports ${other} as the master, but others report ${formatAddress(master.address)}. Try again when they agree, or run "switchmaster doctor"`;
    });
  const busy = reachable.find((one) => hasFlag(one.master, 'failover_in_progress'));
  if (busy)
    reasons.push(
      `sentinel ${formatAddress(busy.address)} is already running a failover. Try again when it has finished`,
    );
  if (reachable.length * 2 <= sentinels.length) {
    reasons.push(
      `only ${reachable.length} of ${sentinels.length} sentinels are reachable, and a majority is needed. Start the missing sentinels, or check the network`,
    );
  } else if (!reachable.some(canLead)) {
    const quorumError = reachable.find((one) => one.quorumError !== undefined)?.quorumError;
    reasons.push(
      `no sentinel can lead a failover: ${withoutPeriod(quorumError ?? 'all of them are in TILT mode')}. Run "switchmaster doctor" for details`,
    );
  }
  return reasons;
}

/** Without these replies, a running failover or a missing quorum would go unnoticed, and the last step would fail. */
function checkDeniedQueries(snapshot: Snapshot): string[] {
  const sentinels = monitoringSentinels(snapshot);
  return ['SENTINEL MASTER', 'SENTINEL CKQUORUM']
    .filter((command) => sentinels.every(({ deniedCommands }) => deniedCommands.includes(command)))
    .map(
      (command) => `the user lacks the ACL permission for ${command} on the sentinels. Grant it +sentinel`,
    );
}

/** Two concurrent switchovers would overwrite each other's settings. */
function checkOtherSwitchover(snapshot: Snapshot): string[] {
  const left = leftoverSettings(snapshot).map(({ at }) => formatAddress(at));
  if (left.length === 0) return [];
  return [
    `another switchover is in progress or was killed, and has temporary settings on ${left.join(', ')}. If no switchover is running, run "switchmaster repair"`,
  ];
}

function checkOtherNames(snapshot: Snapshot): string[] {
  return otherNames(snapshot).map(
    ({ name, address }) =>
      `the sentinels also monitor ${formatAddress(address)} under the name '${name}' and would start a second failover for it. If no application uses that name, run SENTINEL REMOVE ${quote(name, 'redis-cli')} on each sentinel`,
  );
}

function checkMaster(master: NodeSnapshot): string[] {
  const where = formatAddress(master.address);
  const problem = describeMasterFailure(master);
  if (problem) return [problem];
  if (master.role !== 'master')
    return [`the sentinels report ${where} as the master, but it is a replica. Run "switchmaster doctor"`];
  const version = master.info.get('redis_version') ?? 'unknown';
  return canPauseWrites(version)
    ? []
    : [
        `the master ${where} runs version ${version}, but CLIENT PAUSE WRITE needs 6.2 or later. Upgrade the master to use switchover`,
      ];
}

function canPauseWrites(version: string): boolean {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  return major > 6 || (major === 6 && minor >= 2);
}
