import type {
  FaultInfo,
  FaultReport,
  LaneState,
  PageMessage,
  PhaseMessage,
  SamplesMessage,
  SentinelEventMessage,
  Snapshot,
  Topology,
  Verdict,
} from '../src/page/messages.ts';

/** The immutable state of the page. All its lists are bounded. */
export interface Model {
  /** The time of the last message, by the application's clock. */
  readonly at: number;
  readonly lanes: readonly LaneState[];
  readonly faults: readonly FaultInfo[];
  readonly topology: Topology;
  readonly samples: readonly SamplesMessage[];
  readonly phases: readonly PhaseMessage[];
  readonly log: readonly (SentinelEventMessage | FaultReport)[];
  /** Faults and repairs that have begun and not ended. */
  readonly running: readonly FaultReport[];
  readonly verdict: Verdict;
}

/** Maximum list lengths. 1,200 samples cover five minutes. */
export const limits = { samples: 1200, phases: 100, log: 400 };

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
    samples: samples.slice(-limits.samples),
    phases: phases.slice(-limits.phases),
    log: [...sentinelEvents, ...faultReports].sort((a, b) => a.at - b.at).slice(-limits.log),
    running: faultReports.reduce(updateRunning, [] as readonly FaultReport[]),
  };
}

/** Returns the state after applying a message. */
export function applyMessage(model: Model, message: Exclude<PageMessage, Snapshot>): Model {
  switch (message.type) {
    case 'samples': {
      const { at } = message;
      const lanes = model.lanes.map((lane) => {
        const sample = message.lanes.find((candidate) => candidate.lane === lane.name);
        return sample ? { ...lane, totals: sample.totals, sinceFault: sample.sinceFault } : lane;
      });
      return { ...model, at, lanes, samples: append(model.samples, message, limits.samples) };
    }
    case 'topology':
      return { ...model, at: message.topology.at, topology: message.topology };
    case 'lane': {
      const lanes = model.lanes.map((lane) => (lane.name === message.lane.name ? message.lane : lane));
      return { ...model, at: message.at, lanes };
    }
    case 'phase':
      return { ...model, at: message.at, phases: append(model.phases, message, limits.phases) };
    case 'sentinel-event':
      return { ...model, at: message.at, log: append(model.log, message, limits.log) };
    case 'fault': {
      const log = append(model.log, message, limits.log);
      return { ...model, at: message.at, log, running: updateRunning(model.running, message) };
    }
    case 'verdict':
      return { ...model, verdict: message.verdict };
  }
}

/** The phases of the latest failover between the latest fault and its result. A `down` alone may be a false alarm. */
export function latestFailover({ phases, verdict }: Model): readonly PhaseMessage[] {
  const since = verdict.state === 'idle' ? 0 : verdict.fault.begunAt;
  const last = verdict.state === 'final' ? (verdict.fault.failover ?? 0) : Infinity;
  const seen = phases.filter(({ at, failover }) => at >= since && failover <= last);
  // A demotion can come after the next failover has begun.
  const latest = seen.findLast(({ phase }) => phase !== 'down' && phase !== 'demoted') ?? seen.at(-1);
  return seen.filter(({ failover }) => failover === latest?.failover);
}

function updateRunning(running: readonly FaultReport[], report: FaultReport): readonly FaultReport[] {
  const others = running.filter(({ id }) => id !== report.id);
  return report.state === 'begun' ? [...others, report] : others;
}

function append<T>(list: readonly T[], item: T, limit: number): readonly T[] {
  return [...list.slice(1 - limit), item];
}
