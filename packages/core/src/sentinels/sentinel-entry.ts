import { formatAddress, sameAddress, type NodeAddress } from '../address.ts';
import { now } from '../clock.ts';
import { SwitchmasterError } from '../errors.ts';
import type { SentinelView } from '../topology/consensus.ts';
import type { Peer } from '../topology/sentinel-messages.ts';
import type { Observation } from '../topology/topology.ts';
import { RateLimiter } from '../wire/rate-limiter.ts';
import type { Link } from './link.ts';

/** What a set knows of one sentinel. */
export interface SentinelEntry {
  readonly key: string;
  readonly address: NodeAddress;
  readonly origin: 'configured' | 'learnt';
  readonly link: Link;
  state: SentinelView['state'];
  id: string | undefined;
  lastSeenAt: number;
  error: Error | undefined;
  /** The other sentinels that it last named, by master name. */
  readonly peers: Map<string, readonly Peer[]>;
  /** The master names for which a question is under way. `again`: ask once more, since something has happened. */
  readonly pendingQueries: Map<string, 'once' | 'again'>;
  /** Counts events by master name, since each event costs a judgement and a question. */
  readonly notices: Map<string, RateLimiter>;
  /** The master names about which its last answer was not complete. Only a complete sentinel publishes events. */
  readonly incomplete: Set<string>;
  /** When watchers were last told of each wrong answer, by its code. */
  readonly errorReportedAt: Map<string, number>;
}

export function newEntry(
  known: Pick<SentinelEntry, 'key' | 'address' | 'origin' | 'link' | 'id'> & { readonly lastSeenAt?: number },
): SentinelEntry {
  return {
    lastSeenAt: now(),
    ...known,
    state: 'connecting',
    error: undefined,
    peers: new Map(),
    pendingQueries: new Map(),
    notices: new Map(),
    incomplete: new Set(),
    errorReportedAt: new Map(),
  };
}

/** How long a learnt sentinel may be lost and unnamed before it is forgotten. */
const forgetAfterMs = 60_000;

/** How long watchers are not told of the same wrong answer again. */
const reportAgainAfterMs = 60_000;

/** The limit of events within a second. A failover has some dozens. */
const maxNoticesPerSecond = 500;

/** Counts an event about a master. Returns an error if there were too many within a second. */
export function countNotice(
  { address, notices }: SentinelEntry,
  name: string,
): SwitchmasterError | undefined {
  const limiter = notices.get(name) ?? new RateLimiter(maxNoticesPerSecond);
  notices.set(name, limiter);
  if (limiter.take(now())) return undefined;
  const message = `Sentinel ${formatAddress(address)} sent more than ${maxNoticesPerSecond} events for master '${name}' in one second. Reconnecting.`;
  return new SwitchmasterError('PROTOCOL_ERROR', message);
}

/** Whether to tell the watchers of a master of a wrong answer. */
export function shouldReport(
  { errorReportedAt }: SentinelEntry,
  name: string,
  error: SwitchmasterError,
): boolean {
  // A sentinel may word an error differently each time, so its code counts. A missing right has our own wording.
  const kind = `${name} ${error.code === 'AUTH_REFUSED' ? error.message : error.code}`;
  if (now() - (errorReportedAt.get(kind) ?? -Infinity) < reportAgainAfterMs) return false;
  errorReportedAt.set(kind, now());
  return true;
}

/** Whether a sentinel is connected, and yet has to be asked for news of this master. */
export function needsPolling({ state, link, incomplete }: SentinelEntry, name: string): boolean {
  return state === 'connected' && (!link.isSubscribed || incomplete.has(name));
}

/** Whether this entry has the sentinel. A lost one that came back at another address has a new entry. */
export function isSameSentinel(entry: SentinelEntry, id: string, address: NodeAddress): boolean {
  if (sameAddress(entry.address, address)) return true;
  return id !== '' && entry.id === id && entry.state !== 'lost';
}

export function foreignSentinelError({ address }: SentinelEntry, name: string): SwitchmasterError {
  const message = `Sentinel ${formatAddress(address)} belongs to another deployment and is ignored for master '${name}'. Check for stale DNS records or a reused IP address.`;
  return new SwitchmasterError('SENTINELS_UNREACHABLE', message);
}

/** Whether to forget a learnt sentinel: it has been lost for long, and no connected sentinel names it. */
export function isExpired(entry: SentinelEntry, all: ReadonlyMap<string, SentinelEntry>): boolean {
  if (entry.origin === 'configured' || entry.state === 'connected') return false;
  return now() - entry.lastSeenAt >= forgetAfterMs && !isListed(entry, all);
}

/** Whether a connected sentinel lists this one as a peer. */
export function isListed(entry: SentinelEntry, all: ReadonlyMap<string, SentinelEntry>): boolean {
  return listedPeers(all).some(({ id, address }) => id === entry.id || sameAddress(address, entry.address));
}

/** Whether the other sentinels expect a sentinel with a different ID at this address. */
export function isMisplaced(
  { id, address }: SentinelEntry,
  all: ReadonlyMap<string, SentinelEntry>,
): boolean {
  const expected = listedPeers(all).filter((peer) => peer.id !== '' && sameAddress(peer.address, address));
  return id !== undefined && expected.length > 0 && expected.every((peer) => peer.id !== id);
}

/** The peers that the connected sentinels list. */
export function listedPeers(all: ReadonlyMap<string, SentinelEntry>): Peer[] {
  return [...all.values()].flatMap(({ state, peers }) =>
    state === 'connected' ? [...peers.values()].flat() : [],
  );
}

export function viewOf(entry: SentinelEntry): Observation {
  const { key, address, id, origin, state, lastSeenAt, error } = entry;
  const configured = origin === 'configured';
  const view: SentinelView = { address, id, configured, state, lastSeenAt, error, report: undefined };
  return { type: 'sentinel', sentinel: key, view };
}
