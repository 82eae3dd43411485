import { addressKey, type NodeAddress } from '../../address.ts';
import type { Notice, Report } from '../replies/sentinel-messages.ts';

/** The known state of one sentinel. */
export interface SentinelView {
  readonly address: NodeAddress;
  /** The sentinel's 40-character ID, once it is known. */
  readonly id: string | undefined;
  readonly configured: boolean;
  readonly state: 'connecting' | 'connected' | 'lost';
  /** When the last byte was received, or when the sentinel was added if there was none. */
  readonly lastSeenAt: number;
  /** The last report, while the sentinel is connected. */
  readonly report:
    | (Report & {
        readonly askedAt: number;
        /** When the first report with this master and config epoch was read. */
        readonly since: number;
        /** The shortest measured round trip. */
        readonly roundTripMs?: number | undefined;
      })
    | undefined;
  /** Its last event about a failover, on the current connection. `lateMs` is how long that may have been unread. */
  readonly lastEvent?:
    | { readonly notice: Notice; readonly readAt: number; readonly lateMs: number }
    | undefined;
  /** The last connection or query error. */
  readonly error: Error | undefined;
}

export type SentinelViews = ReadonlyMap<string, SentinelView>;

/**
 * An address that sentinels report as the master. `supporters` has their keys, and `configEpoch` their highest epoch.
 */
export interface ReportedMaster {
  readonly address: NodeAddress;
  readonly configEpoch: number;
  readonly supporters: readonly string[];
}

export function majorityOf(count: number): number {
  return Math.floor(count / 2) + 1;
}

/** Caches the result for the most recent argument. The maps are immutable, and many rules read the same one. */
function memoizeLast<T>(compute: (sentinels: SentinelViews) => T): (sentinels: SentinelViews) => T {
  let last: { readonly sentinels: SentinelViews; readonly result: T } | undefined;
  return (sentinels) => {
    if (last?.sentinels !== sentinels) last = { sentinels, result: compute(sentinels) };
    return last.result;
  };
}

/**
 * The sentinels that count towards a majority: the connected ones and the peers that they list. A configured sentinel
 * that no peer lists was replaced, so it does not count. If no peers are listed at all, as after `SENTINEL RESET`,
 * every known sentinel counts.
 */
export const voters: (sentinels: SentinelViews) => readonly SentinelView[] = memoizeLast((sentinels) => {
  const views = [...sentinels.values()];
  const peers = views.flatMap((view) => (view.state === 'connected' && view.report ? view.report.peers : []));
  const listed = new Set(peers.flatMap((peer) => [peer.id, addressKey(peer.address)]));
  const counted = views.filter((view) =>
    view.state === 'connected'
      ? view.report === undefined || view.report.master !== undefined
      : listed.size === 0 ||
        listed.has(addressKey(view.address)) ||
        (view.id !== undefined && listed.has(view.id)),
  );
  // A sentinel can have two entries: its announced address, and a load-balanced address (a Kubernetes Service).
  const bestFor = (id: string): SentinelView | undefined =>
    counted.find((view) => view.id === id && view.state === 'connected') ??
    counted.find((view) => view.id === id);
  return counted.filter((view) => view.id === undefined || bestFor(view.id) === view);
});

type ReportingSentinel = readonly [key: string, report: Report & { readonly askedAt: number }];

/** The connected sentinels that have reported a master address. */
export const reportingSentinels: (sentinels: SentinelViews) => readonly ReportingSentinel[] = memoizeLast(
  (sentinels) =>
    [...sentinels].flatMap(([key, view]): ReportingSentinel[] =>
      view.state === 'connected' && view.report?.master ? [[key, view.report]] : [],
    ),
);

/**
 * All reported masters, sorted by config epoch, highest first. Ties, which are possible after `SENTINEL RESET`, are
 * broken by the number of sentinels.
 */
export const reportedMasters: (sentinels: SentinelViews) => readonly ReportedMaster[] = memoizeLast(
  (sentinels) => {
    const byAddress = new Map<string, { address: NodeAddress; configEpoch: number; supporters: string[] }>();
    for (const [key, report] of reportingSentinels(sentinels)) {
      if (report.master === undefined) continue;
      const id = addressKey(report.master);
      const entry = byAddress.getOrInsert(id, { address: report.master, configEpoch: 0, supporters: [] });
      entry.configEpoch = Math.max(entry.configEpoch, report.configEpoch);
      entry.supporters.push(key);
    }
    return [...byAddress.values()].sort(
      (a, b) => b.configEpoch - a.configEpoch || b.supporters.length - a.supporters.length,
    );
  },
);

/** A majority of the sentinels that this process gets reports from. In a partition, that can be a single one. */
export function isMajorityOfReporting(sentinels: SentinelViews, count: number): boolean {
  return count >= majorityOf(reportingSentinels(sentinels).length);
}

/** A majority of all sentinels, including the unreachable ones. Only one side of a partition can have it. */
export function isMajorityOfVoters(sentinels: SentinelViews, count: number): boolean {
  return count >= majorityOf(voters(sentinels).length);
}

/** Whether a majority has replied, or every sentinel has replied or failed. */
export function mayDecide(sentinels: SentinelViews): boolean {
  const replied = reportingSentinels(sentinels).length;
  if (replied === 0) return false;
  return isMajorityOfVoters(sentinels, replied) || ![...sentinels.values()].some(isPending);
}

/** Whether the sentinel has neither replied nor failed yet. */
export function isPending(view: SentinelView): boolean {
  if (view.state === 'connected') return view.report === undefined && view.error === undefined;
  return view.state === 'connecting' && view.error === undefined;
}
