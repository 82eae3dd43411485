import { addressKey, type NodeAddress } from '../address.ts';
import type { Report } from './sentinel-messages.ts';

/** One sentinel, as the topology sees it. */
export interface SentinelView {
  readonly address: NodeAddress;
  /** The sentinel's 40-character id, once it is known. */
  readonly id: string | undefined;
  readonly configured: boolean;
  readonly state: 'connecting' | 'connected' | 'lost';
  /** When the sentinel's last byte came. Before the first byte: when the resolver started. */
  readonly lastSeenAt: number;
  /** The last report, while the sentinel is connected. */
  readonly report:
    | (Report & {
        readonly askedAt: number;
        /** The shortest time in which it has answered. */
        readonly roundTripMs?: number | undefined;
      })
    | undefined;
  /** Why it is out of reach, or refused to answer. */
  readonly error: Error | undefined;
}

export type SentinelViews = ReadonlyMap<string, SentinelView>;

/** A named master, the sentinels that name it, and their highest config epoch. */
export interface ReportedMaster {
  readonly address: NodeAddress;
  readonly configEpoch: number;
  readonly supporters: readonly string[];
}

export function majorityOf(count: number): number {
  return Math.floor(count / 2) + 1;
}

/** Keeps the result for the last map of sentinels. A map never changes, and many rules read it. */
function memoizeLast<T>(compute: (sentinels: SentinelViews) => T): (sentinels: SentinelViews) => T {
  let last: { readonly sentinels: SentinelViews; readonly result: T } | undefined;
  return (sentinels) => {
    if (last?.sentinels !== sentinels) last = { sentinels, result: compute(sentinels) };
    return last.result;
  };
}

/**
 * The sentinels that count for a majority: connected sentinels and the peers that they name. A configured sentinel that
 * nobody names was replaced: it is still dialled, but does not count. If no sentinel names a peer, as after `SENTINEL
 * RESET`, all configured sentinels count.
 */
export const voters: (sentinels: SentinelViews) => readonly SentinelView[] = memoizeLast((sentinels) => {
  const views = [...sentinels.values()];
  const peers = views.flatMap((view) => (view.state === 'connected' && view.report ? view.report.peers : []));
  const named = new Set(peers.flatMap((peer) => [peer.id, addressKey(peer.address)]));
  const counted = views.filter((view) =>
    view.state === 'connected'
      ? view.report === undefined || view.report.master !== undefined
      : named.size === 0 ||
        named.has(addressKey(view.address)) ||
        (view.id !== undefined && named.has(view.id)),
  );
  // A sentinel can have two entries: its own address, and a Service address that led to it.
  const bestFor = (id: string): SentinelView | undefined =>
    counted.find((view) => view.id === id && view.state === 'connected') ??
    counted.find((view) => view.id === id);
  return counted.filter((view) => view.id === undefined || bestFor(view.id) === view);
});

type ReportingSentinel = readonly [key: string, report: Report & { readonly askedAt: number }];

/** The sentinels that are connected and have said which address the master has. */
export const reportingSentinels: (sentinels: SentinelViews) => readonly ReportingSentinel[] = memoizeLast(
  (sentinels) =>
    [...sentinels].flatMap(([key, view]): ReportingSentinel[] =>
      view.state === 'connected' && view.report?.master ? [[key, view.report]] : [],
    ),
);

/**
 * Every address that is named, the best first: the highest config epoch wins, and among equals (possible
 * after `SENTINEL RESET`) the one that more sentinels name.
 */
export const reportedMasters: (sentinels: SentinelViews) => readonly ReportedMaster[] = memoizeLast(
  (sentinels) => {
    const byAddress = new Map<string, { address: NodeAddress; configEpoch: number; supporters: string[] }>();
    for (const [key, report] of reportingSentinels(sentinels)) {
      if (report.master === undefined) continue;
      const id = addressKey(report.master);
      const entry = byAddress.get(id) ?? { address: report.master, configEpoch: 0, supporters: [] };
      entry.configEpoch = Math.max(entry.configEpoch, report.configEpoch);
      entry.supporters.push(key);
      byAddress.set(id, entry);
    }
    return [...byAddress.values()].sort(
      (a, b) => b.configEpoch - a.configEpoch || b.supporters.length - a.supporters.length,
    );
  },
);

/** Whether a first decision may be taken: a majority has answered, or nobody is left to wait for. */
export function mayDecide(sentinels: SentinelViews): boolean {
  const answered = reportingSentinels(sentinels).length;
  if (answered === 0) return false;
  return answered >= majorityOf(voters(sentinels).length) || ![...sentinels.values()].some(isPending);
}

/** The sentinel has neither answered nor failed yet. */
export function isPending(view: SentinelView): boolean {
  if (view.state === 'connected') return view.report === undefined && view.error === undefined;
  return view.state === 'connecting' && view.error === undefined;
}
