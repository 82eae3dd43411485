import { formatAddress, sameAddress, type NodeAddress } from '../address.ts';
import { now } from '../clock.ts';
import { SwitchmasterError } from '../errors.ts';
import type { SentinelView } from '../judgement/consensus.ts';
import type { Peer } from '../judgement/sentinel-messages.ts';
import type { Observation } from '../judgement/topology.ts';
import { Quota } from '../wire/quota.ts';
import type { Link } from './link.ts';

/** What a set knows of one sentinel. */
export interface Entry {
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
  readonly asking: Map<string, 'once' | 'again'>;
  /** Counts events by master name, since each event costs a judgement and a question. */
  readonly notices: Map<string, Quota>;
  /** The master names about which its last answer was not complete. Only a complete sentinel publishes events. */
  readonly incomplete: Set<string>;
  /** When watchers were last told of each wrong answer, by its code. */
  readonly toldAt: Map<string, number>;
}

export function newEntry(known: Pick<Entry, 'key' | 'address' | 'origin' | 'link' | 'id'>): Entry {
  return {
    ...known,
    state: 'connecting',
    lastSeenAt: now(),
    error: undefined,
    peers: new Map(),
    asking: new Map(),
    notices: new Map(),
    incomplete: new Set(),
    toldAt: new Map(),
  };
}

/** How long a learnt sentinel may be lost and unnamed before it is forgotten. */
const forgetAfterMs = 60_000;

/** How long watchers are not told of the same wrong answer again. */
const tellAgainAfterMs = 60_000;

/** The limit of events within a second. A failover has some dozens. */
const maxNoticesPerSecond = 500;

/** Counts an event about a master. Returns an error if there were too many within a second. */
export function countNotice({ address, notices }: Entry, name: string): SwitchmasterError | undefined {
  const quota = notices.get(name) ?? new Quota(maxNoticesPerSecond);
  notices.set(name, quota);
  if (quota.take(now())) return undefined;
  const message = `sentinel ${formatAddress(address)} sent more than ${maxNoticesPerSecond} events about \`${name}\` within a second`;
  return new SwitchmasterError('PROTOCOL_ERROR', message);
}

/** Whether to tell the watchers of a master of a wrong answer. */
export function isNews({ toldAt }: Entry, name: string, error: SwitchmasterError): boolean {
  // A sentinel may word an error differently each time, so its code counts. A missing right has our own wording.
  const kind = `${name} ${error.code === 'AUTH_REFUSED' ? error.message : error.code}`;
  if (now() - (toldAt.get(kind) ?? -Infinity) < tellAgainAfterMs) return false;
  toldAt.set(kind, now());
  return true;
}

/** Whether a sentinel is connected, and yet has to be asked for news of this master. */
export function tellsNoEvents({ state, link, incomplete }: Entry, name: string): boolean {
  return state === 'connected' && (!link.hearsEvents || incomplete.has(name));
}

/** Whether this entry has the sentinel. A lost one that came back at another address has a new entry. */
export function isSame(entry: Entry, id: string, address: NodeAddress): boolean {
  if (sameAddress(entry.address, address)) return true;
  return id !== '' && entry.id === id && entry.state !== 'lost';
}

export function foreignSentinelError({ address }: Entry, name: string): SwitchmasterError {
  const message = `Sentinel ${formatAddress(address)} belongs to another deployment that also uses the master name '${name}', so it is ignored. Check for stale DNS records or a reused IP address.`;
  return new SwitchmasterError('SENTINELS_UNREACHABLE', message);
}

/** Whether to forget a learnt sentinel: it has been lost for long, and no connected sentinel names it. */
export function isGone(entry: Entry, all: ReadonlyMap<string, Entry>): boolean {
  if (entry.origin === 'configured' || entry.state === 'connected') return false;
  return now() - entry.lastSeenAt >= forgetAfterMs && !isListed(entry, all);
}

/** Whether a connected sentinel lists this one as a peer. */
export function isListed(entry: Entry, all: ReadonlyMap<string, Entry>): boolean {
  const named = [...all.values()].flatMap((one) =>
    one.state === 'connected' ? [...one.peers.values()].flat() : [],
  );
  return named.some(({ id, address }) => id === entry.id || sameAddress(address, entry.address));
}

export function viewOf(entry: Entry): Observation {
  const { key, address, id, origin, state, lastSeenAt, error } = entry;
  const configured = origin === 'configured';
  const view: SentinelView = { address, id, configured, state, lastSeenAt, error, report: undefined };
  return { type: 'sentinel', sentinel: key, view };
}
