import {
  announcedHost,
  everyLink,
  type Evidence,
  fromMaster,
  fromNode,
  fromReplica,
  fromSentinel,
  listedReplica,
  nodeCertificate,
  noFailover,
  noPause,
  onlineReplica,
  queryableNode,
  workingMaster,
} from './evidence.ts';
import type { Finding, Rule } from './rule.ts';
import type { Snapshot } from '../snapshot/snapshot.ts';

/** What each rule needs, besides a sentinel that reports the master. Without it, an empty result proves nothing. */
export const requiredEvidence: Readonly<Record<string, readonly Evidence[]>> = {
  'stuck-failover': [fromSentinel('SENTINEL MASTER'), fromSentinel('SENTINEL REPLICAS')],
  'stale-master': [fromNode('ROLE')],
  'master-address': [],
  'second-name': [fromSentinel('INFO')],
  'second-address': [fromSentinel('SENTINEL REPLICAS'), announcedHost],
  'node-down': [fromSentinel('SENTINEL REPLICAS')],
  'false-alarm': [fromSentinel('SENTINEL MASTER'), queryableNode],
  'refuses-writes': [fromMaster('INFO')],
  'no-replica': [listedReplica],
  'replica-link': [fromMaster('INFO'), workingMaster, everyLink, onlineReplica],
  'replica-priority': [listedReplica],
  'no-eligible-replica': [listedReplica, workingMaster, noFailover],
  ckquorum: [fromSentinel('SENTINEL CKQUORUM')],
  quorum: [fromSentinel('SENTINEL MASTER')],
  tilt: [fromSentinel('INFO')],
  'unreachable-address': [fromSentinel('SENTINEL MASTER')],
  'own-rights': [],
  'server-rights': [fromNode('ACL DRYRUN')],
  'renamed-commands': [fromNode('COMMAND INFO')],
  'client-users': [fromMaster('CLIENT LIST'), fromMaster('ACL GETUSER'), fromReplica('ACL GETUSER')],
  'master-auth': [fromNode('CONFIG GET'), fromNode('ACL GETUSER')],
  'protected-mode': [fromNode('CONFIG GET'), fromNode('ACL GETUSER')],
  'certificate-name': [nodeCertificate],
  'certificate-expiry': [nodeCertificate],
  'name-unknown': [],
  paused: [fromSentinel('SENTINEL MASTER')],
  'unfinished-switchover': [fromNode('INFO')],
  'failover-under-way': [fromSentinel('SENTINEL MASTER')],
  'leftover-sentinel': [fromSentinel('SENTINEL SENTINELS')],
  'sentinel-count': [],
  'sentinel-peers': [fromSentinel('SENTINEL SENTINELS')],
  'sentinel-settings': [fromSentinel('SENTINEL MASTER')],
  'config-epoch': [fromSentinel('SENTINEL MASTER')],
  'wrong-master': [fromReplica('ROLE')],
  'replica-lag': [fromMaster('INFO'), onlineReplica],
  'unconfirmed-replica': [fromMaster('INFO'), onlineReplica],
  'writable-replica': [fromNode('CONFIG GET')],
  'node-settings': [fromMaster('CONFIG GET'), fromReplica('CONFIG GET')],
  'min-replicas': [fromNode('CONFIG GET'), listedReplica],
  persistence: [fromNode('CONFIG GET')],
  'backlog-size': [fromNode('CONFIG GET')],
  'ping-period': [fromNode('CONFIG GET')],
  'no-config-file': [fromNode('INFO')],
  'failover-timeout': [fromSentinel('SENTINEL MASTER')],
  'down-after': [fromSentinel('SENTINEL MASTER'), noPause],
  'single-host': [fromSentinel('SENTINEL REPLICAS')],
  'mixed-versions': [fromNode('INFO')],
};

/** Makes a rule report a problem if it could check nothing. Under `--rule`, the rules that report the cause do not run. */
export function requiringEvidence(rule: Rule): Rule {
  return {
    ...rule,
    check(snapshot) {
      const found = rule.check(snapshot);
      return found.length > 0 ? found : unchecked(rule.name, requiredEvidence[rule.name] ?? [], snapshot);
    },
  };
}

/** `--guard` skips the nodes that cannot be queried. */
export const uncheckedGuardRights: Rule = {
  name: 'guard-rights',
  summary: "The guard's permissions could not be checked on any node.",
  check: (snapshot) => unchecked('guard-rights', [queryableNode], snapshot),
};

function unchecked(name: string, required: readonly Evidence[], snapshot: Snapshot): Finding[] {
  const [missing] = required.flatMap((evidence) => evidence(snapshot) ?? []);
  if (missing === undefined) return [];
  return [
    {
      severity: 'problem',
      what: `The rule ${name} could not be checked: ${missing}.`,
      why: 'The fault that this rule detects may be present.',
      todo: 'Run the doctor without --rule to see the cause, such as a missing password or ACL permission.',
      about: [],
    },
  ];
}
