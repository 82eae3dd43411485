import { formatAddress } from '@switchmaster/core';
import {
  hasFlag,
  type NodeSnapshot,
  type Snapshot,
  monitoringSentinels,
  otherNames,
} from '../doctor/snapshot.ts';
import { describeMasterFailure } from '../doctor/connection-failure.ts';
import { quote } from '../quote.ts';
import { leftoverSettings } from '../repair/fixes.ts';
import { canCoordinate, canLead, minDownAfter, isSameAddress } from './capabilities.ts';

/**
 * How long a coordinated failover may block the sentinels' questions: the old master pauses their `PUBLISH` for a
 * second or two, and the new master ends their connections. If a master looks down meanwhile, they fail over again, and
 * its acknowledged writes are lost.
 */
const coordinatedMs = 3000;

/** What speaks against a switchover to any replica. */
export function preflightBlockers(snapshot: Snapshot, master: NodeSnapshot, coordinated: boolean): string[] {
  return [
    ...checkSentinels(snapshot, master),
    ...checkOtherSwitchover(snapshot),
    ...checkOtherNames(snapshot),
    ...(coordinated ? checkCoordination(snapshot) : []),
    ...checkMaster(master),
  ];
}

function checkSentinels(snapshot: Snapshot, master: NodeSnapshot): string[] {
  const { sentinels } = snapshot;
  const heard = monitoringSentinels(snapshot);
  const reasons = heard
    .filter(({ masterAddress }) => !isSameAddress(masterAddress, master.address))
    .map(({ address, masterAddress }) => {
      const other = masterAddress ? formatAddress(masterAddress) : 'nobody';
      return `sentinel ${formatAddress(address)} names ${other} as the master, and others ${formatAddress(master.address)}`;
    });
  const busy = heard.find((one) => hasFlag(one.master, 'failover_in_progress'));
  if (busy) reasons.push(`sentinel ${formatAddress(busy.address)} is failing over already`);
  if (heard.length * 2 <= sentinels.length) {
    reasons.push(`only ${heard.length} of ${sentinels.length} sentinels answer, which is no majority`);
  } else if (!heard.some(canLead)) {
    const said = heard.find(({ quorumError }) => quorumError !== undefined)?.quorumError;
    reasons.push(`no sentinel can lead a failover: ${said ?? 'all of them are in TILT mode'}`);
  }
  return reasons;
}

/** Two switchovers at a time would undo each other's settings. */
function checkOtherSwitchover(snapshot: Snapshot): string[] {
  const left = leftoverSettings(snapshot).map(({ at }) => formatAddress(at));
  if (left.length === 0) return [];
  return [
    `another switchover is under way, or was killed, by the settings of ${left.join(', ')}: "switchmaster repair" puts them right`,
  ];
}

function checkOtherNames(snapshot: Snapshot): string[] {
  return otherNames(snapshot).map(
    ({ name, address }) =>
      `the sentinels watch ${formatAddress(address)} under the name '${name}' as well, and would fail it over by that name, too: when no application uses the name, run SENTINEL REMOVE ${quote(name, 'redis-cli')} at each sentinel`,
  );
}

function checkCoordination(snapshot: Snapshot): string[] {
  const reasons: string[] = [];
  if (!monitoringSentinels(snapshot).some((one) => canLead(one) && canCoordinate(one)))
    reasons.push(
      'no sentinel that can lead knows SENTINEL FAILOVER … COORDINATED, which came with Valkey 9.0',
    );
  const downAfterMs = minDownAfter(snapshot);
  if (downAfterMs < coordinatedMs)
    reasons.push(
      `down-after-milliseconds is ${downAfterMs}, and less than ${coordinatedMs} is too short for a coordinated failover`,
    );
  return reasons;
}

function checkMaster(master: NodeSnapshot): string[] {
  const where = formatAddress(master.address);
  const problem = describeMasterFailure(master);
  if (problem) return [problem];
  if (master.role !== 'master') return [`${where} is named as the master and says that it is none`];
  const version = master.info.get('redis_version') ?? 'unknown';
  return canPauseWrites(version)
    ? []
    : [`the master ${where} is version ${version}; CLIENT PAUSE … WRITE came with 6.2`];
}

function canPauseWrites(version: string): boolean {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  return major > 6 || (major === 6 && minor >= 2);
}
