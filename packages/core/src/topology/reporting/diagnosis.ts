import { addressKey, formatAddress, sameAddress, type NodeAddress } from '../../address.ts';
import {
  asSwitchmasterError,
  isWrongServer,
  SwitchmasterError,
  toSentence,
  type SwitchmasterErrorCode,
} from '../../errors.ts';
import { reachedServerErrors } from '../../wire/reached.ts';
import { isPending, reportedMasters } from '../state/consensus.ts';
import { fewReplicasMs } from '../holds/expected-replicas.ts';
import { isReplicaOverdue } from '../holds/few-replicas.ts';
import { isHeldForHandover } from '../holds/handover.ts';
import { candidateTimeoutMs, isKnownOnlyToLeader } from '../state/selectors.ts';
import type { HoldKind, Topology } from '../state/topology.ts';

const unannounced =
  'a replica was promoted, and the sentinels have neither announced nor undone that. Check the log of the sentinel that leads the failover';

const holdExplanations: Readonly<Record<HoldKind, string>> = {
  failover: 'a failover is in progress',
  announced: 'the new master has not confirmed its role',
  replaced: 'the previous master was replaced, and the new master has not confirmed its role',
  promoted: unannounced,
  expired: 'a failover is in progress',
  overdue: unannounced,
  returned: 'the sentinels have not confirmed the master since its outage',
  'leader-lost': 'the sentinel that led the failover has disconnected',
  demoted: 'the previous master has become a replica',
  'few-replicas': 'the master has fewer replicas than `min-replicas-to-write`',
  minority: 'half or more of the sentinels are unreachable',
};

/** Builds the error that explains why no master is available. */
export function diagnose(name: string, topology: Topology): SwitchmasterError {
  const views = [...topology.sentinels.values()];
  const rejection = diagnoseRejectedWrites(name, topology);
  if (rejection) return rejection;
  if (topology.settings.standalone) return diagnoseStandalone(name, topology);
  const replying = views.filter((view) => view.state === 'connected' && view.report);
  if (replying.length === 0) return withHold(topology, diagnoseSentinels(name, topology));
  const [best] = reportedMasters(topology.sentinels);
  const reported = best?.address ?? (topology.hold?.kind === 'replaced' ? undefined : topology.master);
  if (reported === undefined) {
    const addresses = list(replying.map((view) => view.address));
    const message = `No master named '${name}' is monitored by ${addresses}. Check that \`name\` matches \`sentinel monitor\` in sentinel.conf.`;
    return withHold(topology, new SwitchmasterError('NAME_UNKNOWN', message));
  }
  return diagnoseNode(name, topology, reported);
}

/** Why writes fail although traffic is no longer held; `undefined` if they are not known to. */
export function diagnoseRejectedWrites(name: string, topology: Topology): SwitchmasterError | undefined {
  if (topology.master === undefined || topology.hold || !isReplicaOverdue(topology)) return undefined;
  const message = `Master '${name}' at ${formatAddress(topology.master)} rejects writes with NOREPLICAS: after ${fewReplicasMs / 1000} s, it still has fewer replicas than \`min-replicas-to-write\`. A replica may be down, unable to log in, or still in a full synchronization. Check \`INFO replication\` on the replicas, or run \`switchmaster doctor\`.`;
  return new SwitchmasterError('TIMED_OUT', message);
}

/** Whether waiting cannot help: every sentinel has replied or failed, and the result shows a configuration error. */
export function isFatal(topology: Topology, diagnosis: SwitchmasterError): boolean {
  const views = [...topology.sentinels.values()];
  if (topology.master !== undefined || views.some(isPending)) return false;
  if (diagnosis.code === 'NAME_UNKNOWN' || diagnosis.code === 'AUTH_REFUSED') return true;
  // An unreachable sentinel may come back and report the master.
  return isWrongServer(diagnosis) && views.every(({ error }) => isWrongServer(error));
}

function diagnoseStandalone(name: string, topology: Topology): SwitchmasterError {
  const [reported] = reportedMasters(topology.sentinels);
  const [error] = [...topology.sentinels.values()].flatMap((view) => view.error ?? []);
  if (error && topology.master === undefined) return asSwitchmasterError(error, 'MASTER_UNREACHABLE');
  const address = reported?.address ?? topology.master;
  const role = address && topology.roles.get(addressKey(address));
  if (role?.kind === 'unreachable') return asSwitchmasterError(role.error, 'MASTER_UNREACHABLE');
  if (address && role?.kind === 'replica')
    return new SwitchmasterError(
      'ROLE_MISMATCH',
      `Node ${formatAddress(address)} is a replica, not a master.`,
    );
  const state = topology.hold
    ? `traffic is held because ${holdExplanations[topology.hold.kind]}`
    : 'no node has reported the role master';
  return new SwitchmasterError('TIMED_OUT', `Master '${name}' is not available yet: ${state}.`);
}

const configErrorCodes: ReadonlySet<SwitchmasterErrorCode> = new Set([
  'INVALID_OPTION',
  'AUTH_REFUSED',
  'PROTOCOL_ERROR',
  'ROLE_MISMATCH',
]);

/** Configuration errors take precedence over connection errors. */
function diagnoseSentinels(name: string, topology: Topology): SwitchmasterError {
  const errors = [...topology.sentinels.values()].flatMap(({ error }) =>
    error ? [asSwitchmasterError(error, 'SENTINELS_UNREACHABLE')] : [],
  );
  const best = errors.find(({ code }) => configErrorCodes.has(code));
  if (best) return best;
  const addresses = list([...topology.sentinels.values()].map((view) => view.address));
  const summary = `No sentinel replied for master '${name}' (tried ${addresses}).`;
  const text = [summary, ...errors.map(({ message }) => toSentence(message))].join(' ');
  return new SwitchmasterError('SENTINELS_UNREACHABLE', text, { cause: errors[0] });
}

/** Wraps a connection error of the reported master, and adds a hint. */
export function explain(
  name: string,
  topology: Topology,
  address: NodeAddress,
  error: Error,
): SwitchmasterError {
  if (topology.settings.standalone) return asSwitchmasterError(error, 'MASTER_UNREACHABLE');
  const cause = asSwitchmasterError(error, 'MASTER_UNREACHABLE');
  if (configErrorCodes.has(cause.code)) return cause;
  // If the node has been reached, its address is not the problem.
  const hint =
    reachedServerErrors.has(error) || (topology.master && sameAddress(topology.master, address))
      ? ''
      : ' If it has a different address from here (containers, NAT), set `mapAddress`.';
  const message = `${describeMaster(name, address)}, but it is unavailable. ${toSentence(cause.message)}${hint}`;
  return new SwitchmasterError('MASTER_UNREACHABLE', message, { cause });
}

function describeMaster(name: string, address: NodeAddress): string {
  return `The sentinels report ${formatAddress(address)} as master '${name}'`;
}

function diagnoseNode(name: string, topology: Topology, address: NodeAddress): SwitchmasterError {
  const role = topology.roles.get(addressKey(address));
  const master = describeMaster(name, address);
  if (role?.kind === 'unreachable') return withHold(topology, explain(name, topology, address, role.error));
  if (role?.kind === 'replica')
    return withHold(topology, new SwitchmasterError('ROLE_MISMATCH', `${master}, but it is a replica.`));
  const [best] = reportedMasters(topology.sentinels);
  const kind = topology.hold?.kind ?? (best && isKnownOnlyToLeader(topology, best) ? 'promoted' : undefined);
  const state = kind
    ? `traffic is held because ${explainHold(topology, kind)}`
    : 'it has not replied to ROLE yet';
  const message = best
    ? `${master}, but ${state}.`
    : `No reachable sentinel monitors master '${name}', and ${state}.`;
  return new SwitchmasterError('TIMED_OUT', message);
}

/** Adds what the hold waits for, since the end of the other error would not end it. */
function withHold(topology: Topology, error: SwitchmasterError): SwitchmasterError {
  const { hold } = topology;
  if (hold === undefined || (configErrorCodes.has(error.code) && !isHeldForHandover(topology))) return error;
  const message = `${toSentence(error.message)} Traffic is held because ${explainHold(topology, hold.kind)}.`;
  return new SwitchmasterError(error.code, message, { cause: error.cause });
}

function explainHold(topology: Topology, kind: HoldKind): string {
  const { failover, provisional, master, roles, sentinels, holdCauses } = topology;
  if (master && isHeldForHandover(topology))
    return `that node has handed over to ${formatAddress(master)} without the sentinels, and is not known to replicate from it. Wait for its synchronization or for a failover. If you have stopped it, you can instead point the other replicas at the new master with \`REPLICAOF\`. Then run \`SENTINEL REMOVE\` on all sentinels, followed by \`SENTINEL MONITOR\` with the new master, and restore settings such as \`auth-pass\``;
  const [promotion, candidate] = kind === 'overdue' ? [provisional, master] : [failover, failover?.candidate];
  const leader = promotion?.leaderLost === false && sentinels.get(promotion.leader);
  const isDown = candidate && roles.get(addressKey(candidate))?.kind === 'unreachable';
  const isPromoted = kind === 'overdue' || holdCauses.some((one) => one.kind === 'promoted');
  if (!isPromoted || !leader || !isDown) return holdExplanations[kind];
  return `the promoted replica ${formatAddress(candidate)} is unreachable. After ${candidateTimeoutMs / 1000} s, traffic returns to the old master, whose writes are lost if the replica then comes back. To abandon the replica and resume now, run \`SENTINEL RESET\` with the master's name on sentinel ${formatAddress(leader.address)}, which leads the failover`;
}

function list(addresses: readonly NodeAddress[]): string {
  return addresses.map(formatAddress).join(', ');
}
