import { addressKey, formatAddress, sameAddress, type NodeAddress } from '../address.ts';
import { now } from '../clock.ts';
import { SwitchmasterError } from '../errors.ts';
import type { SentinelView } from '../topology/state/consensus.ts';
import type { Peer } from '../topology/replies/sentinel-messages.ts';
import type { Observation } from '../topology/state/topology.ts';
import { RateLimiter } from '../wire/rate-limiter.ts';
import type { Link } from './link.ts';

/** The state of one sentinel in a sentinel set. */
export interface SentinelEntry {
  readonly key: string;
  readonly address: NodeAddress;
  readonly origin: 'configured' | 'learnt';
  readonly link: Link;
  state: SentinelView['state'];
  id: string | undefined;
  lastSeenAt: number;
  error: Error | undefined;
  /** The peers in its last report, by master name. */
  readonly peers: Map<string, readonly Peer[]>;
  /**
   * The master names with a query in flight. `again`: an event arrived meanwhile, so the query must be repeated.
   * `outdated`: that event was also discarded, because the sentinel was not trusted yet.
   */
  readonly pendingQueries: Map<string, 'once' | 'again' | 'outdated'>;
  /** Rate limits by master name, because each event triggers a topology update and a query. */
  readonly eventLimiters: Map<string, RateLimiter>;
  /** The master names whose last report was partial. Such servers only emulate Sentinel and publish no events. */
  readonly incomplete: Set<string>;
  /** When each kind of error was last reported to listeners. */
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
    eventLimiters: new Map(),
    incomplete: new Set(),
    errorReportedAt: new Map(),
  };
}

/** How long a discovered sentinel is kept after it is disconnected and no peer lists it. */
const forgetAfterMs = 60_000;

/** The minimum time between two reports of the same error. */
const reportAgainAfterMs = 60_000;

/** A failover publishes a few dozen events. */
const maxEventsPerSecond = 500;

/** Counts an event. Returns an error if the sentinel exceeds the rate limit. */
export function countNotice(
  { address, eventLimiters }: SentinelEntry,
  name: string,
): SwitchmasterError | undefined {
  const limiter = eventLimiters.getOrInsertComputed(name, () => new RateLimiter(maxEventsPerSecond));
  if (limiter.take(now())) return undefined;
  const message = `Sentinel ${formatAddress(address)} sent more than ${maxEventsPerSecond} events for master '${name}' in one second. Reconnecting.`;
  return new SwitchmasterError('PROTOCOL_ERROR', message);
}

/** Throttles repeated errors of a sentinel. */
export function shouldReport(
  { errorReportedAt }: Pick<SentinelEntry, 'errorReportedAt'>,
  name: string,
  error: SwitchmasterError,
): boolean {
  // Server error texts can vary, so errors are compared by code. Permission errors have a fixed text for each
  // command.
  const kind = `${name} ${error.code === 'AUTH_REFUSED' ? error.message : error.code}`;
  if (now() - (errorReportedAt.get(kind) ?? -Infinity) < reportAgainAfterMs) return false;
  errorReportedAt.set(kind, now());
  return true;
}

/**
 * Returns a filter for the errors of lost sentinels. An invalid reply closes the connection, so it would be reported at
 * every reconnect.
 */
export function lostSentinelFilter(): (address: NodeAddress, error: SwitchmasterError) => boolean {
  const errorReportedAt = new Map<string, number>();
  return (address, error) =>
    error.code !== 'PROTOCOL_ERROR' || shouldReport({ errorReportedAt }, addressKey(address), error);
}

/** Whether a connected sentinel sends no events for this master name. */
export function needsPolling({ state, link, incomplete }: SentinelEntry, name: string): boolean {
  return state === 'connected' && (!link.isSubscribed || incomplete.has(name));
}

/**
 * Whether an entry already covers this peer. A disconnected sentinel that returns at another address gets a new
 * entry.
 */
export function isSameSentinel(entry: SentinelEntry, id: string, address: NodeAddress): boolean {
  if (sameAddress(entry.address, address)) return true;
  return id !== '' && entry.id === id && entry.state !== 'lost';
}

export function foreignSentinelError({ address }: SentinelEntry, name: string): SwitchmasterError {
  const message = `Sentinel ${formatAddress(address)} belongs to another deployment and is ignored for master '${name}'. Check for stale DNS records or a reused IP address.`;
  return new SwitchmasterError('SENTINELS_UNREACHABLE', message);
}

/** Whether to remove a discovered sentinel; see `forgetAfterMs`. */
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
