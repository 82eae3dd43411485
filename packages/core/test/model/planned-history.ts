import fc from 'fast-check';
import type { Stall } from './client-process.ts';
import { selectReplica } from './failover.ts';
import type { Geography } from './network.ts';
import type { Sentinel } from './sentinel.ts';
import {
  between,
  nodeOptions,
  seeds,
  Simulation,
  switchOn,
  type BaseHistory,
  type Outcome,
  type RunOptions,
  type Script,
} from './simulation.ts';
import { realTimings } from './timings.ts';
import { clientSetups } from './writer.ts';

/** A moment of a failover: `delayMs` after a sentinel's event, after `start` (of the application), or after `notice`. */
interface Moment {
  readonly after: string;
  readonly delayMs: number;
}

interface PlannedStall extends Moment, Omit<Stall, 'until'> {
  /** The stall first lasts until there have been this many promotions, counted from its own failover. */
  readonly promotions: number;
}

interface PlannedFailover {
  /** The index of the leader. */
  readonly leader: number;
  /** The time from the end of the previous failover to the notice. */
  readonly afterMs: number;
  /** The sentinels that get `SENTINEL RESET` first. */
  readonly resets: readonly number[];
  /** The replication lag of each node, from the notice until after the promotion. */
  readonly lagsMs: readonly number[];
  readonly stalls: readonly PlannedStall[];
}

/** Planned failovers with Sentinel's real periods. No server fails, and the leader is at most 40 ms away. */
export interface PlannedHistory extends BaseHistory {
  readonly failovers: readonly PlannedFailover[];
  /** When the application starts. Default: long before the first failover. */
  readonly start?: Moment | undefined;
  /** The application is idle until then. */
  readonly firstWrite?: Moment | undefined;
}

/** The notice comes this long before `SENTINEL FAILOVER`. */
const noticeMs = 250;
const maxWaitMs = 60_000;

/** Each feature is off in many histories, because one fault often hides another. */
const sometimes = <T, Off>(oneIn: number, on: fc.Arbitrary<T>, off: Off): fc.Arbitrary<T | Off> =>
  fc.oneof({ arbitrary: fc.constant(off), weight: oneIn - 1 }, { arbitrary: on, weight: 1 });

/** Every order of magnitude is equally likely. */
const scale = (min: number, max: number): fc.Arbitrary<number> =>
  between(0, 100).map((step) => Number((min * (max / min) ** (step / 100)).toPrecision(2)));

const listOf = <T>(item: fc.Arbitrary<T>, length: number): fc.Arbitrary<T[]> =>
  fc.array(item, { minLength: length, maxLength: length });

const geographies: fc.Arbitrary<Geography> = fc
  .tuple(
    fc.constantFrom(0, 0.5, 2, 8, 8, 30),
    listOf(sometimes(2, between(-4, 10), 0), 6),
    fc.constantFrom(0.05, 0.5, 2, 9),
  )
  .map(([spreadMs, tenths, jitterMs]) => {
    const names = ['A', 'B', 'C', 's1', 's2', 's3'];
    return {
      positions: Object.fromEntries(names.map((name, i) => [name, (spreadMs * (tenths[i] ?? 0)) / 10])),
      jitterMs,
    };
  });

const delayMs = fc.oneof(fc.constant(0), scale(0.1, 100), between(0, 250));

const stalls = (...anchors: string[]): fc.Arbitrary<PlannedStall> =>
  fc.record({
    after: fc.constantFrom(...anchors),
    delayMs,
    place: fc.constantFrom('callback', 'callback', 'instruction', 'idle'),
    skip: scale(1, 100).map((count) => Math.floor(count) - 1),
    promotions: fc.constantFrom(0, 0, 1, 2),
    ms: fc.oneof(scale(20, 3000), between(100, 1500)),
  });

const failovers = (afterMs: fc.Arbitrary<number>): fc.Arbitrary<PlannedFailover> =>
  fc.record({
    leader: between(0, 2),
    afterMs,
    resets: sometimes(7, fc.subarray([0, 1, 2], { minLength: 1 }), []),
    lagsMs: sometimes(
      2,
      listOf(fc.oneof(fc.constant(0), between(0, 80), scale(150, 3000), scale(150, 3000)), 3),
      [],
    ),
    stalls: fc.array(
      stalls(
        'notice',
        'notice',
        '+try-failover',
        '+try-failover',
        '+selected-slave',
        '+failover-state-wait-promotion',
        '+promoted-slave',
        'start',
      ),
      { maxLength: 2 },
    ),
  });

export const plannedHistories: fc.Arbitrary<PlannedHistory> = fc.record({
  setup: fc.record({
    nodes: fc.constantFrom(3, 3, 2),
    sentinels: fc.constantFrom(3, 3, 3, 1),
    wantsReplicas: sometimes(20, fc.constant(true), false),
    sharesHosts: sometimes(4, fc.constant(true), false),
    priorities: listOf(fc.constantFrom(100, 100, 100, 150), 2),
    writeEveryMs: sometimes(4, scale(10, 300), undefined),
    fullSyncMs: fc.constantFrom(50, 50, 5000),
    configEpoch: between(0, 1),
    isResp2: sometimes(5, fc.constant(true), false),
    geography: geographies,
  }),
  process: fc.record({
    busy: fc.constantFrom(0, 0, 0.003, 0.03),
    isPollOrdered: fc.boolean(),
    splitsReplies: fc.boolean(),
  }),
  options: fc.record({
    switchOn,
    node: nodeOptions,
    hold: sometimes(5, fc.constant({ leadMs: 100 }), undefined),
    pingIntervalMs: sometimes(4, fc.constant(5000), undefined),
    refreshIntervalMs: sometimes(4, fc.constant(30_000), undefined),
  }),
  writers: fc.array(
    fc.record({
      ...clientSetups,
      everyMs: scale(5, 100),
      burst: fc.constantFrom(1, 1, 1, 5, 20),
      chain: fc.constantFrom(0, 0, 2),
    }),
    { minLength: 1, maxLength: 2 },
  ),
  hasReader: sometimes(5, fc.constant(true), false),
  failovers: fc
    .tuple(
      failovers(fc.constant(0)),
      sometimes(5, failovers(fc.oneof(between(0, 1000), between(8000, 16_000))), undefined),
    )
    .map(([first, second]) => (second ? [first, second] : [first])),
  start: sometimes(
    4,
    fc.record({
      after: fc.constantFrom('notice', 'notice', '+try-failover', '+promoted-slave'),
      delayMs: between(0, 300),
    }),
    undefined,
  ),
  firstWrite: sometimes(
    5,
    fc.record({ after: fc.constant('+try-failover'), delayMs: between(0, 100) }),
    undefined,
  ),
  seed: seeds,
});

export function runPlannedHistory(
  history: PlannedHistory,
  { subject, withTrace }: RunOptions,
): Promise<Outcome> {
  const simulation = new Simulation(history, realTimings, withTrace);
  checkSafeUntil(simulation, subject.safeUntil);
  return simulation.run(new Operator(simulation, history).script(), subject);
}

/** Starts each failover once the sentinels agree, and the leader would select a replica that is online. */
class Operator {
  readonly #simulation: Simulation;
  readonly #history: PlannedHistory;
  #planned: (Moment & { readonly run: () => void })[] = [];

  constructor(simulation: Simulation, history: PlannedHistory) {
    this.#simulation = simulation;
    this.#history = history;
    const { world } = simulation;
    world.onPublish = (channel) => this.#reach(channel);
    // A sentinel that still takes the candidate for a former master demotes it. That is no planned failover any more.
    world.clock.every(100, () => world.node(this.#master).isMaster || simulation.process.exit());
  }

  /** The node that was promoted last. */
  get #master(): string {
    return this.#simulation.world.promotions.at(-1)?.node.name ?? 'A';
  }

  *script(): Script {
    const simulation = this.#simulation;
    const { start, firstWrite, failovers: all } = this.#history;
    const startApplication = (): void => {
      simulation.startApplication(firstWrite && []);
      this.#reach('start');
    };
    this.#writeDensely(0);
    if (start) this.#planned.push({ ...start, run: startApplication });
    else startApplication();
    if (firstWrite) this.#planned.push({ ...firstWrite, run: () => this.#writeDensely(noticeMs) });
    yield start ? 0 : firstWrite ? 1000 : 400;
    for (const failover of all) if (!(yield* this.#failOver(failover))) return;
    // Most histories end soon after the last promotion, since the seconds until the sentinels agree take the most time.
    const isOver = (): boolean =>
      this.#planned.every(({ after }) => after === 'start') && simulation.resolver !== undefined;
    yield* simulation.until(isOver, 3000);
    this.#writeDensely(0, true);
    yield* simulation.finish(() => this.#master, simulation.world.promotions.at(-1)?.at);
  }

  /** Returns whether the promotion has happened. */
  *#failOver({ leader: index, afterMs, resets, lagsMs, stalls: all }: PlannedFailover): Script<boolean> {
    const simulation = this.#simulation;
    const { sentinels, nodes, promotions, clock } = simulation.world;
    const leader = sentinels[index % sentinels.length] as Sentinel;
    const isSettled = (): boolean => sentinels.every((one) => !one.failover && one.master === this.#master);
    const isSafe = (): boolean =>
      isSettled() &&
      nodes.some((one) => one.name === selectReplica(leader) && one.hasLink && one.of === this.#master);
    yield* simulation.until(isSettled, maxWaitMs);
    yield afterMs;
    for (const one of resets) sentinels[one]?.reset(undefined);
    const count = promotions.length;
    if (!(yield* simulation.until(isSafe, maxWaitMs))) return false;
    for (const stall of all) this.#planned.push({ ...stall, run: () => this.#stall(stall, count) });
    for (const [i, node] of nodes.entries()) node.lagMs = lagsMs[i] ?? 0;
    this.#reach('notice');
    yield noticeMs;
    if (!(yield* simulation.until(isSafe, maxWaitMs))) return false;
    leader.forceFailover();
    clock.after(500, () => nodes.forEach((node) => (node.lagMs = 0)));
    return yield* simulation.until(() => promotions.length > count, 2000);
  }

  #stall(stall: PlannedStall, promotionsBefore: number): void {
    const { process, world } = this.#simulation;
    const count = Math.min(promotionsBefore + stall.promotions, this.#history.failovers.length);
    process.stall({ ...stall, until: () => world.promotions.length >= count });
  }

  #reach(moment: string): void {
    const { clock } = this.#simulation.world;
    for (const { after, delayMs: ms, run } of this.#planned) if (after === moment) clock.after(ms, run);
    this.#planned = this.#planned.filter(({ after }) => after !== moment);
    if (moment === 'notice') this.#writeDensely(2 * noticeMs + 100);
  }

  #writeDensely(forMs: number, always = false): void {
    const { process, writers, world } = this.#simulation;
    const { firstWrite } = this.#history;
    const isIdle =
      !always &&
      firstWrite !== undefined &&
      world.sentinels.every(({ failover }) => !failover) &&
      world.promotions.length === 0;
    for (const writer of writers) writer.denseUntil = world.clock.now + forMs;
    if (!isIdle) process.request(() => writers.forEach((writer) => writer.start()));
  }
}

/**
 * Once traffic has gone to the first master, `safeUntil()` must never be later than the promotion. Its margin of 3 ms must
 * cover the jitter, because it dates an event by the shortest round trip.
 */
function checkSafeUntil(simulation: Simulation, safeUntil: RunOptions['subject']['safeUntil']): void {
  const { world, checker } = simulation;
  if ((world.setup.geography?.jitterMs ?? 0) > 2) return;
  let hasSent = false;
  let safeThrough = -Infinity;
  simulation.onStep = (topology) => {
    hasSent ||= simulation.target === 'A';
    if (!hasSent || topology.master?.host !== 'A' || world.promotions.length > 1) return;
    const until = safeUntil(topology);
    if (until < Infinity) safeThrough = Math.max(safeThrough, until);
    const promotedAt = world.promotions[0]?.at ?? Infinity;
    // No reply is read during a stall, so it does not matter which moment of it is named.
    const stall = simulation.process.stops.find(({ from, to }) => from <= promotedAt && promotedAt < to);
    const lateMs = safeThrough - (stall?.to ?? promotedAt);
    if (lateMs > 0) checker.fail('safeUntil is never late', `${lateMs.toFixed(1)} ms after the promotion`);
  };
}
