import { outageOf, type Window } from '../scenario/gap.ts';
import type { WriterResult } from '../scenario/messages.ts';
import { failoverOf, type ScenarioRun, warmUpMs } from '../scenario/run.ts';
import type { WriterProcess } from '../scenario/writer-process.ts';
import { formatCount, formatMs } from '../util/numbers.ts';
import type { Mark } from './strip.ts';
import { clientEntries, clusterEntries, type Entry, clientTimeline } from './timeline.ts';

export interface ClientView {
  readonly name: string;
  readonly marks: readonly Mark[];
  /** Short status text at the end of the row. */
  readonly note: string;
  readonly status: 'neutral' | 'good' | 'bad';
}

/** The display model of a run. Times are in milliseconds after the fault. */
export interface View {
  readonly title: string;
  readonly action: string;
  readonly stage: string;
  readonly window: Window;
  /** `undefined` once the writes have been verified. */
  readonly now: number | undefined;
  readonly clients: readonly ClientView[];
  readonly timeline: readonly Entry[];
}

/** A healthy client never has this many writes pending. */
const maxHealthyPending = 100;
/** Typical duration of a planned failover up to the demotion. Sets the initial scale of the chart. */
const plannedFailoverMs = 12_500;

/** The demo has one configuration of each client, so its names leave out the version and the variant. */
export function labelOf({ name }: Pick<WriterProcess, 'name'>): string {
  return name.replace(/6(-sentinel)?$/, '');
}

export function viewOf(run: ScenarioRun): View {
  const { scenario, faultAt, endAt, results, writers, oldMaster } = run;
  const { title, action, minMs, demotes } = scenario;
  const now = (endAt ?? performance.timeOrigin + performance.now()) - faultAt;
  const rows = writers.map((writer) => {
    const result = results?.get(writer);
    return result ? finalRow(labelOf(writer), result, faultAt, now) : liveRow(run, writer);
  });
  const timeline = [
    { atMs: 0, source: 'fault', text: `${action} of ${oldMaster}` },
    ...clusterEntries(failoverOf(run)),
    ...writers.flatMap((writer) => clientEntries(labelOf(writer), writer.events, faultAt, oldMaster)),
    ...rows.flatMap(({ entries }) => entries),
  ];
  const stage = now < 0 ? 'warming up' : endAt === undefined ? '' : 'verifying acknowledged writes';
  return {
    title,
    action,
    stage: results ? '' : stage,
    now: results ? undefined : now,
    window: { from: -warmUpMs, to: results ? now : Math.max(demotes ? plannedFailoverMs : minMs, now) },
    clients: rows.map(({ client }) => client),
    timeline: now < 0 ? [] : timeline.filter(({ atMs }) => atMs <= now).toSorted((a, b) => a.atMs - b.atMs),
  };
}

interface ClientRow {
  readonly client: ClientView;
  readonly entries: readonly Entry[];
}

/** A client's row during the run, when lost writes are not yet known. */
function liveRow(run: ScenarioRun, writer: WriterProcess): ClientRow {
  const { faultAt, oldMaster } = run;
  const name = labelOf(writer);
  const { promoted } = failoverOf(run);
  const { movedMs = Infinity, heldMs = Infinity } = clientTimeline(writer.events, faultAt, oldMaster);
  // There is a new master, and the client has not left the old one.
  const isStale = (atMs: number): boolean =>
    promoted !== undefined && atMs > promoted.atMs && atMs < movedMs && heldMs > promoted.atMs;
  const marks = writer.progress.flatMap(({ at, acked }, i): Mark[] => {
    if (acked === (writer.progress[i - 1]?.acked ?? 0)) return [];
    return [{ at: at - faultAt, outcome: isStale(at - faultAt) ? 'stale' : 'persisted' }];
  });
  const { acked = 0, pending = 0 } = writer.progress.at(-1) ?? {};
  const client: ClientView =
    pending > maxHealthyPending
      ? { name, marks, note: `${formatCount(pending)} pending`, status: 'bad' }
      : { name, marks, note: `${formatCount(acked)} acked`, status: 'neutral' };
  return { client, entries: [] };
}

/** A client's row after its writes have been verified. */
function finalRow(name: string, result: WriterResult, faultAt: number, endMs: number): ClientRow {
  const { acks, lost, failed, hung } = result;
  const marks = acks.map(({ at, lost: isLost }): Mark => {
    return { at: at - faultAt, outcome: isLost ? 'lost' : 'persisted' };
  });
  const outage = outageOf(acks, { from: faultAt, to: faultAt + endMs });
  const problems = [
    lost && `${formatCount(lost)} lost`,
    failed && `${formatCount(failed)} rejected`,
    hung && `${formatCount(hung)} hung`,
  ];
  const problem = problems.find(Boolean) || undefined;
  const firstLost = marks.find(({ outcome }) => outcome === 'lost');
  const pause = formatMs(outage.ms);
  const endedMs = outage.from - faultAt + outage.ms;
  const entries: Entry[] = [
    hung > 0
      ? {
          atMs: endedMs,
          source: name,
          text: `no reply for ${pause}: ${formatCount(hung)} writes hang`,
          bad: true,
        }
      : { atMs: endedMs, source: name, text: `writes resume after ${pause}` },
  ];
  if (firstLost)
    entries.push({
      atMs: firstLost.at,
      source: name,
      text: `first of ${formatCount(lost)} lost writes`,
      bad: true,
    });
  return {
    client: {
      name,
      marks,
      note: problem ?? `0 lost, pause ${pause}`,
      status: problem === undefined ? 'good' : 'bad',
    },
    entries,
  };
}
