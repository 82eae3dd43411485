import { sameAddress } from '../address.ts';
import { isSilence } from '../errors.ts';
import { isBusy } from '../nodes/busy.ts';
import { hasOtherRunId, hasSameRunId, sameRoute, type NodeReport, type Route } from './node-reports.ts';
import type { Master } from './select-route.ts';

/*
 * Leaving a master that works loses or repeats writes. So only its own state makes it replaceable, and nothing that DNS or
 * another node says. A failed poll is not enough either: the server may be full, or run a slow command.
 */

/** How long the master in use must be silent before it is replaced. */
export const maxSilenceMs = 5000;

/** The master in use, and what its established connections show. */
export interface CurrentMaster extends Master {
  /** The last result of its monitor, which keeps one connection open. */
  readonly monitored: NodeReport['role'] | undefined;
  /** Whether its last reply had the role `replica`. */
  readonly wasDemoted: boolean;
  /** Whether a client still has an open socket to it. */
  readonly hasClients: boolean;
  readonly silentMs: number;
  /** The run IDs of the servers that its writers are connected to. DNS can have sent them to another one. */
  readonly writers: ReadonlySet<string | undefined>;
  /** The same for all readers. */
  readonly readers: ReadonlySet<string | undefined>;
}

/**
 * - `keep`: the master in use works.
 * - `wait`: no master is known to work, or the one in use may not be replaced yet.
 * - `use`: this node has reported the role `master`.
 * - `follow`: this replica has named its master, whose role is unknown.
 */
export type Selection =
  | { readonly action: 'keep' | 'wait' }
  | { readonly action: 'use'; readonly master: NodeReport }
  | Following;

type Following = { readonly action: 'follow'; readonly master: Route; readonly replica: NodeReport };

const keep: Selection = { action: 'keep' };
const wait: Selection = { action: 'wait' };

/** Selects the master from the reports of one poll. Among several, the highest replication offset wins, and then the first. */
export function selectMaster(reports: readonly NodeReport[], current: CurrentMaster | undefined): Selection {
  if (current === undefined) return useBest(reports) ?? followAny(reports, reports) ?? wait;
  const own = reports.filter((report) => sameRoute(report, current));
  switch (stateOf(current, own[0]?.role)) {
    case 'up':
      if (own.length > 0) return keep;
      return useBest(reports.filter((report) => isUsedInstead(current, report))) ?? keep;
    case 'late':
      return wait;
    case 'refuses':
      // Another address of the same process is no other master.
      return useBest(reports.filter((report) => isOtherRouteTo(current, report))) ?? wait;
    case 'demoted':
      return useBest(reports) ?? followAny(own, reports) ?? wait;
    case 'gone':
      // If only replicas are configured, nothing else can name the next master.
      return useBest(reports) ?? followAny(current.isConfigured ? [] : reports, reports) ?? wait;
  }
}

function stateOf(
  { monitored, wasDemoted, hasClients, silentMs }: CurrentMaster,
  polled: NodeReport['role'] | undefined,
): 'up' | 'late' | 'refuses' | 'demoted' | 'gone' {
  if (monitored?.kind === 'master' || polled?.kind === 'master') return 'up';
  if (monitored?.kind === 'replica' || polled?.kind === 'replica') return 'demoted';
  if (wasDemoted || silentMs >= maxSilenceMs) return 'gone';
  if (!isRefusal(polled) || !isRefusal(monitored ?? polled)) return 'late';
  return hasClients ? 'refuses' : 'gone';
}

function isRefusal(role: NodeReport['role'] | undefined): boolean {
  return role?.kind === 'unreachable' && !isSilence(role.error) && !isBusy(role.error);
}

/**
 * A master that neither its endpoint nor a writer leads to is not in use. It is left for the server that the writers have
 * reached by themselves. Without writers, one that a replica has named is left once it is retired. However, an outdated
 * record that leads to a master must not disturb readers that are all on replicas.
 */
function isUsedInstead(current: CurrentMaster, report: NodeReport): boolean {
  const { runId, writers, readers } = current;
  if (!hasOtherRunId(current, report) || writers.has(runId) || writers.has(undefined)) return false;
  if (writers.size > 0) return writers.has(report.runId);
  if (current.isConfigured || !current.isRetired) return false;
  return !report.isListed || readers.size === 0 || readers.has(runId) || readers.has(report.runId);
}

function isOtherRouteTo(current: CurrentMaster, report: NodeReport): boolean {
  return sameAddress(report.node, current.node) && hasSameRunId(report, current);
}

function useBest(reports: readonly NodeReport[]): Selection | undefined {
  const [best] = reports
    .flatMap((master) => (master.role.kind === 'master' ? [{ master, offset: master.role.offset }] : []))
    .toSorted((a, b) => b.offset - a.offset);
  return best && { action: 'use', master: best.master };
}

/** A configured node keeps its name, whatever the replica calls it. A replica of another replica comes last. */
export function followAny(
  replicas: readonly NodeReport[],
  all: readonly NodeReport[],
): Following | undefined {
  const options = replicas.flatMap((replica) => {
    const of = replica.role.kind === 'replica' && replica.role.linkUp ? replica.role.of : undefined;
    if (of === undefined) return [];
    const named = all.find((one) => sameAddress(one.node, of) || sameAddress(one.address, of));
    const { node = of, address = of } = named ?? {};
    return [{ master: { node, address }, replica, isChained: named?.role.kind === 'replica' }];
  });
  const best = options.find(({ isChained }) => !isChained) ?? options[0];
  return best && { action: 'follow', master: best.master, replica: best.replica };
}
