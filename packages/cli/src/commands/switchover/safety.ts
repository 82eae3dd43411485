import { formatAddress, type NodeAddress } from '@switchmaster/core';
import { clientUsers } from '../../diagnosis/rules/client-users.ts';
import { rules } from '../../diagnosis/rules/index.ts';
import { nodeSettings } from '../../diagnosis/rules/node-settings.ts';
import { type Diagnosis, runRules } from '../../diagnosis/run-rules.ts';
import { masterOf, priorityOf, replicasOf, type Snapshot } from '../../snapshot/snapshot.ts';
import { isSameAddress } from './capabilities.ts';

export interface Findings {
  /** Problems that stop a switchover unless `--force` is passed. */
  readonly blockers: readonly Diagnosis[];
  /** Findings that are only printed as warnings before the confirmation. */
  readonly others: readonly Diagnosis[];
}

/**
 * The doctor's findings that matter for the promotion of the candidate: every problem, every difference between ACL users,
 * and the settings, such as `maxmemory`, that would change for the clients.
 */
export function findingsFor(snapshot: Snapshot, candidate: NodeAddress): Findings {
  const isAboutCandidate = ({ about }: Diagnosis): boolean => about.includes(formatAddress(candidate));
  const isRelevant = (one: Diagnosis): boolean =>
    one.severity === 'problem' ||
    one.rule === clientUsers.name ||
    (one.rule === nodeSettings.name && isAboutCandidate(one));
  // Clients log in only to the node that is promoted.
  const isBlocker = (one: Diagnosis): boolean =>
    isBlockingProblem(one) && (one.rule !== clientUsers.name || isAboutCandidate(one));
  const findings = runRules(snapshot).filter(isRelevant);
  return { blockers: findings.filter(isBlocker), others: findings.filter((one) => !isBlocker(one)) };
}

export function describeBlocker({ rule, what, todo }: Diagnosis, snapshot: Snapshot): string {
  const canChoose = rule === clientUsers.name && hasReplicaForClients(snapshot);
  return `${what} ${todo}${canChoose ? ' You can also choose another replica with --to.' : ''}`;
}

/** Whether a replica that can be promoted is known to have no problem with the clients' users. */
function hasReplicaForClients(snapshot: Snapshot): boolean {
  const problems = clientUsers.check(snapshot).filter(({ severity }) => severity === 'problem');
  return replicasOf(snapshot)
    .filter((node) => node.users.size > 0 && priorityOf(snapshot, node) !== '0')
    .some(({ address }) => !problems.some(({ about }) => about.includes(formatAddress(address))));
}

function isBlockingProblem({ rule, severity }: Diagnosis): boolean {
  return (
    severity === 'problem' && rules.some(({ name, blocksSwitchover }) => name === rule && blocksSwitchover)
  );
}

/** A warning if the ACL users of the master and the candidate could not be compared. That is no reason to refuse. */
export function uncheckedUsersWarnings(snapshot: Snapshot, candidate: NodeAddress): string[] {
  const master = masterOf(snapshot);
  const replica = snapshot.nodes.find(({ address }) => isSameAddress(address, candidate));
  if (master?.clientUsers.length && master.users.size && replica?.users.size) return [];
  return [
    `It is unknown whether the clients can log in to ${formatAddress(candidate)}. That check needs CLIENT LIST on the master, and ACL GETUSER on both nodes.`,
  ];
}
