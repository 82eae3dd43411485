import { formatAddress } from '@switchmaster/core';
import { hasFlag, type NodeFacts, type Survey, watching } from '../doctor/survey.ts';
import { problemOfMaster } from '../doctor/trouble.ts';
import { quote } from '../quote.ts';
import { leftSettings } from '../repair/remedies.ts';
import { canCoordinate, canLead, downAfterOf, isAt } from './abilities.ts';
import { otherNames } from './other-names.ts';

/**
 * How long a coordinated failover may block the sentinels' questions: the old master pauses their `PUBLISH` for a
 * second or two, and the new master ends their connections. If a master looks down meanwhile, they fail over again, and
 * its acknowledged writes are lost.
 */
const coordinatedMs = 3000;

/** What speaks against a switchover to any replica. */
export function objections(survey: Survey, master: NodeFacts, coordinated: boolean): string[] {
  return [
    ...aboutSentinels(survey, master),
    ...aboutAnother(survey),
    ...aboutOtherNames(survey),
    ...(coordinated ? aboutCoordination(survey) : []),
    ...aboutMaster(master),
  ];
}

function aboutSentinels(survey: Survey, master: NodeFacts): string[] {
  const { sentinels } = survey;
  const heard = watching(survey);
  const reasons = heard
    .filter(({ masterAddress }) => !isAt(masterAddress, master.address))
    .map(({ address, masterAddress }) => {
      const other = masterAddress ? formatAddress(masterAddress) : 'nobody';
      return `sentinel ${formatAddress(address)} names ${other} as the master, and others ${formatAddress(master.address)}`;
    });
  const busy = heard.find((one) => hasFlag(one.master, 'failover_in_progress'));
  if (busy) reasons.push(`sentinel ${formatAddress(busy.address)} is failing over already`);
  if (heard.length * 2 <= sentinels.length) {
    reasons.push(`only ${heard.length} of ${sentinels.length} sentinels answer, which is no majority`);
  } else if (!heard.some(canLead)) {
    const said = heard.find(({ quorumTrouble }) => quorumTrouble !== undefined)?.quorumTrouble;
    reasons.push(`no sentinel can lead a failover: ${said ?? 'all of them are in TILT mode'}`);
  }
  return reasons;
}

/** Two switchovers at a time would undo each other's settings. */
function aboutAnother(survey: Survey): string[] {
  const left = leftSettings(survey).map(({ at }) => formatAddress(at));
  if (left.length === 0) return [];
  return [
    `another switchover is under way, or was killed, by the settings of ${left.join(', ')}: "switchmaster repair" puts them right`,
  ];
}

function aboutOtherNames(survey: Survey): string[] {
  return otherNames(survey).map(
    ({ name, address }) =>
      `the sentinels watch ${formatAddress(address)} under the name '${name}' as well, and would fail it over by that name, too: when no application uses the name, run SENTINEL REMOVE ${quote(name, 'redis-cli')} at each sentinel`,
  );
}

function aboutCoordination(survey: Survey): string[] {
  const reasons: string[] = [];
  if (!watching(survey).some((one) => canLead(one) && canCoordinate(one)))
    reasons.push(
      'no sentinel that can lead knows SENTINEL FAILOVER … COORDINATED, which came with Valkey 9.0',
    );
  const downAfterMs = downAfterOf(survey);
  if (downAfterMs < coordinatedMs)
    reasons.push(
      `down-after-milliseconds is ${downAfterMs}, and less than ${coordinatedMs} is too short for a coordinated failover`,
    );
  return reasons;
}

function aboutMaster(master: NodeFacts): string[] {
  const where = formatAddress(master.address);
  const problem = problemOfMaster(master);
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
