import { addressKey } from '../../address.ts';
import type { Report } from '../replies/sentinel-messages.ts';

/*
 * Decides which sentinels belong to our deployment. An address proves nothing: on Kubernetes, the IP address of a
 * deleted pod can go to a sentinel of another deployment that uses the same master name.
 */

/** The parts of a sentinel's report that identify its deployment. */
export interface Identity {
  /** The IDs of the sentinel and of its peers. */
  readonly ids: readonly string[];
  /** Address keys. */
  readonly master: string;
  readonly replicas: readonly string[];
  /** Whether the sentinel was reached at an address from the options. */
  readonly configured: boolean;
}

/** The sentinels of one master name, by address key. */
export interface Membership {
  /** The last identity of each accepted sentinel, oldest first. */
  readonly members: ReadonlyMap<string, Identity>;
  /** Sentinels at configured addresses that were rejected. */
  readonly rejected: ReadonlyMap<string, Identity>;
  /**
   * The highest number of configured addresses at which sentinels of this deployment were connected at the same time.
   */
  readonly configuredCount: number;
}

export const noMembers: Membership = { members: new Map(), rejected: new Map(), configuredCount: 0 };

export interface Circumstances {
  /** The keys of the members that are still connected since their last report. */
  readonly connected: ReadonlySet<string>;
  /** Whether the master in use still reports the role `master`. */
  readonly isMasterUp: boolean;
  /** The number of sentinel addresses in the options. */
  readonly addressCount: number;
}

/**
 * - `member`: the sentinel belongs to our deployment.
 * - `foreign`: it belongs to another deployment and must be ignored.
 * - `replacement`: its deployment is ours from now on, and the previous members are foreign.
 */
export type Verdict = 'member' | 'foreign' | 'replacement';

export function identityOf(id: string | undefined, report: Report, configured: boolean): Identity {
  return {
    ids: [id ?? '', ...report.peers.map((peer) => peer.id)].filter((one) => one !== ''),
    master: report.master ? addressKey(report.master) : '',
    replicas: report.replicas.map(addressKey),
    configured,
  };
}

/** Classifies the sentinel at `key` by the identity in its report. */
export function admit(
  membership: Membership,
  key: string,
  identity: Identity,
  circumstances: Circumstances,
): [Membership, Verdict] {
  if (circumstances.connected.has(key) || belongs(membership, identity)) {
    return [withMember(membership, key, identity, circumstances.connected), 'member'];
  }
  if (!identity.configured) return [membership, 'foreign'];
  const rejected = new Map(membership.rejected).set(key, identity);
  const votes = [...rejected.values()].filter((one) => isRelated(one, identity)).length;
  if (!isReplaced(membership, votes, circumstances)) return [{ ...membership, rejected }, 'foreign'];
  return [{ ...noMembers, members: new Map([[key, identity]]), configuredCount: votes }, 'replacement'];
}

/** Whether a member has this sentinel ID, or lists it as a peer. */
export function knowsId({ members }: Membership, id: string): boolean {
  return [...members.values()].some(({ ids }) => ids.includes(id));
}

export function removeSentinel(membership: Membership, key: string): Membership {
  return {
    ...membership,
    members: without(membership.members, key),
    rejected: without(membership.rejected, key),
  };
}

function belongs(membership: Membership, identity: Identity): boolean {
  const latest = [...membership.members.values()].at(-1);
  // A server that reports no sentinel IDs cannot be checked, so it is trusted if its address is configured.
  if (latest === undefined || (identity.configured && identity.ids.length === 0)) return true;
  // IDs stay valid, but addresses are reused: only those of the latest report count.
  return identity.ids.some((id) => knowsId(membership, id)) || sharesNodes(latest, identity);
}

/**
 * Whether to switch to another deployment. `votes` is the number of configured addresses at which its sentinels were
 * found.
 */
function isReplaced(
  { configuredCount }: Membership,
  votes: number,
  { connected, isMasterUp, addressCount }: Circumstances,
): boolean {
  // The first sentinel that replied at startup may have been the foreign one.
  if (votes > configuredCount) return true;
  return connected.size === 0 && (!isMasterUp || votes * 2 > addressCount);
}

function withMember(
  membership: Membership,
  key: string,
  identity: Identity,
  connected: ReadonlySet<string>,
): Membership {
  const members = without(membership.members, key).set(key, identity);
  const configured = [...members].filter(
    ([one, member]) => member.configured && (one === key || connected.has(one)),
  );
  return {
    members,
    rejected: without(membership.rejected, key),
    configuredCount: Math.max(membership.configuredCount, configured.length),
  };
}

function isRelated(a: Identity, b: Identity): boolean {
  return a.ids.some((id) => b.ids.includes(id)) || sharesNodes(a, b);
}

function sharesNodes(a: Identity, b: Identity): boolean {
  return a.master === b.master || a.replicas.includes(b.master) || b.replicas.includes(a.master);
}

function without(map: ReadonlyMap<string, Identity>, key: string): Map<string, Identity> {
  const copy = new Map(map);
  copy.delete(key);
  return copy;
}
