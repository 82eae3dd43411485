import { formatAddress, sameAddress, type NodeAddress } from '../address.ts';
import { asSwitchmasterError, SwitchmasterError } from '../errors.ts';
import type { Replica } from '../judgement/sentinel-messages.ts';
import type { NodeRole } from '../judgement/node-role.ts';
import type { Unreachable } from '../judgement/topology.ts';

/** The role that a node reported, or the reason why it did not. */
export interface NodeAnswer {
  readonly address: NodeAddress;
  readonly role: NodeRole | Unreachable;
}

/**
 * Finds the master. The present one stays as long as it says `master`. Otherwise the highest offset among the nodes
 * that say `master` decides, and if there is none, the node that a replica follows.
 */
export function masterAmong(
  answers: readonly NodeAnswer[],
  inUse: NodeAddress | undefined,
): NodeAddress | undefined {
  const masters = answers.flatMap(({ address, role }) =>
    role.kind === 'master' ? [{ address, offset: role.offset }] : [],
  );
  const kept = masters.find(({ address }) => inUse && sameAddress(address, inUse));
  const [furthest] = masters.sort((a, b) => b.offset - a.offset);
  const followed = answers.map(({ role }) => (role.kind === 'replica' && role.linkUp ? role.of : undefined));
  return (kept ?? furthest)?.address ?? followed.find((master) => master !== undefined);
}

/** Whether a node itself says that it is the master. */
export function saysSo(answers: readonly NodeAnswer[], master: NodeAddress): boolean {
  return answers.some(({ address, role }) => role.kind === 'master' && sameAddress(address, master));
}

export function replicasAmong(answers: readonly NodeAnswer[]): Replica[] {
  const replicas = answers.flatMap(({ address, role }) =>
    role.kind === 'replica' ? [{ address, role }] : [],
  );
  const furthest = Math.max(0, ...replicas.map(({ role }) => role.offset));
  return replicas.map(({ address, role: { linkUp, offset } }) => ({
    ...address,
    healthy: linkUp,
    masterLinkDownMs: 0,
    offset,
    lagBytes: furthest - offset,
    // `ROLE` does not tell the priority. This is the servers' default.
    priority: 100,
  }));
}

const pointless: ReadonlySet<string> = new Set(['INVALID_OPTION', 'AUTH_REFUSED', 'PROTOCOL_ERROR']);

/** Why there is no master. An error that needs a cure goes before a temporary one. */
export function whyNone(answers: readonly NodeAnswer[]): SwitchmasterError {
  const errors = answers.flatMap(({ role }) =>
    role.kind === 'unreachable' ? [asSwitchmasterError(role.error, 'MASTER_UNREACHABLE')] : [],
  );
  const telling = errors.find(({ code }) => pointless.has(code));
  if (telling) return telling;
  const replicas = answers.filter(({ role }) => role.kind === 'replica');
  if (replicas.length > 0) {
    const who = replicas.map(({ address }) => formatAddress(address)).join(', ');
    const message = `no master among the nodes: ${who} ${replicas.length > 1 ? 'are replicas' : 'is a replica'}`;
    return new SwitchmasterError('ROLE_MISMATCH', [message, ...errors.map((one) => one.message)].join('; '));
  }
  const [only, ...others] = errors;
  if (only && others.length === 0) return only;
  const message = `no node answers: ${errors.map((one) => one.message).join('; ')}`;
  return new SwitchmasterError('MASTER_UNREACHABLE', message, { cause: only });
}
