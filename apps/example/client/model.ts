import {
  type Account,
  type FaultInfo,
  type FaultReport,
  maxSamples,
  type PageMessage,
  type PhaseMessage,
  type Sample,
  type SentinelEventMessage,
  type Snapshot,
  type Topology,
} from '../src/page/messages.ts';

/** The immutable state of the page. All its lists are bounded. */
export interface Model extends Account {
  readonly faults: readonly FaultInfo[];
  readonly topology: Topology;
  readonly phases: readonly PhaseMessage[];
  readonly log: readonly (SentinelEventMessage | FaultReport)[];
  /** Faults and repairs that have begun and not ended. */
  readonly running: readonly FaultReport[];
}

/** Maximum list lengths. */
const limits = { phases: 100, log: 400 };

export function createModel({
  at,
  lanes,
  faults,
  topology,
  verdict,
  samples,
  phases,
  sentinelEvents,
  faultReports,
}: Snapshot): Model {
  return {
    at,
    lanes,
    faults,
    topology,
    verdict,
    samples,
    phases: phases.slice(-limits.phases),
    log: [...sentinelEvents, ...faultReports].sort((a, b) => a.at - b.at).slice(-limits.log),
    running: faultReports.reduce(updateRunning, [] as readonly FaultReport[]),
  };
}

/** Returns the state after applying a message. */
export function applyMessage(model: Model, message: Exclude<PageMessage, Snapshot>): Model {
  switch (message.type) {
    case 'account': {
      const { at, lanes, verdict, samples } = message;
      return { ...model, at, lanes, verdict, samples: merge(model.samples, samples) };
    }
    case 'topology':
      return { ...model, topology: message.topology };
    case 'phase':
      return { ...model, phases: append(model.phases, message, limits.phases) };
    case 'sentinel-event':
      return { ...model, log: append(model.log, message, limits.log) };
    case 'fault': {
      const log = append(model.log, message, limits.log);
      return { ...model, log, running: updateRunning(model.running, message) };
    }
  }
}

/** The phases of the last incident's latest failover. A `down` alone may be a false alarm. */
export function latestFailover({ phases, verdict }: Model): readonly PhaseMessage[] {
  const since = verdict.state === 'idle' ? 0 : verdict.incident.begunAt;
  const last = verdict.state === 'final' ? (verdict.incident.failover ?? 0) : Infinity;
  const seen = phases.filter(({ at, failover }) => at >= since && failover <= last);
  // A demotion can come after the next failover has begun.
  const latest = seen.findLast(({ phase }) => phase !== 'down' && phase !== 'demoted') ?? seen.at(-1);
  return seen.filter(({ failover }) => failover === latest?.failover);
}

/** A changed sample keeps its position, and a new one is appended. */
function merge(samples: readonly Sample[], changed: readonly Sample[]): readonly Sample[] {
  const byTime = new Map([...samples, ...changed].map((sample) => [sample.at, sample]));
  return [...byTime.values()].slice(-maxSamples);
}

function updateRunning(running: readonly FaultReport[], report: FaultReport): readonly FaultReport[] {
  const others = running.filter(({ id }) => id !== report.id);
  return report.state === 'begun' ? [...others, report] : others;
}

function append<T>(list: readonly T[], item: T, limit: number): readonly T[] {
  return [...list.slice(1 - limit), item];
}
