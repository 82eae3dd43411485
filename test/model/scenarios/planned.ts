import * as fc from 'fast-check';
import {
  baseHistory,
  between,
  listOf,
  sometimes,
  writers as steadyWriters,
  type Arbitraries,
} from './arbitraries.ts';
import type { Stall } from '../client/client-process.ts';
import type { WriterSetup } from '../client/writer.ts';
import { selectReplica } from '../servers/failover.ts';
import type { Geography } from '../base/network.ts';
import type { Sentinel } from '../servers/sentinel.ts';
import type { BaseHistory, Script, Simulation } from '../simulation.ts';

/** A moment of a failover: `delayMs` after a sentinel's event, or after `notice`. */
interface Moment {
  readonly after: string;
  readonly delayMs: number;
}

interface PlannedStall extends Omit<Stall, 'until'> {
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
  readonly stalls: readonly (PlannedStall & Moment)[];
  /** The master pauses, as for a fork or a slow command. */
  readonly pause?: (Moment & { readonly ms: number }) | undefined;
}

/** Planned failovers with Sentinel's real periods. No server fails, and the leader is at most 40 ms away. */
export interface PlannedHistory extends BaseHistory {
  readonly failovers: readonly PlannedFailover[];
  /** When the application starts. Default: long before the first failover. */
  readonly start?: (Moment & { readonly stall?: PlannedStall | undefined }) | undefined;
  /** The application is idle until then. */
  readonly firstWrite?: Moment | undefined;
}

/** The notice comes this long before `SENTINEL FAILOVER`. */
const noticeMs = 250;
const maxWaitMs = 60_000;

/** Every order of magnitude is equally likely. */
const scale = (min: number, max: number): fc.Arbitrary<number> =>
  between(0, 100).map((step) => Number((min * (max / min) ** (step / 100)).toPrecision(2)));

/** In tenths of the spread. In the last shape, only the first master is near, and s1 is either next or last. */
const shapes = fc.oneof(
  listOf(sometimes(2, between(-4, 10), 0), 6),
  fc
    .tuple(fc.constantFrom(1, 10), listOf(between(4, 9), 4))
    .map(([s1, [b, c, s2, s3]]) => [0, b, c, s1, s2, s3]),
);

const geographies: fc.Arbitrary<Geography> = fc
  .tuple(fc.constantFrom(0, 2, 8, 8, 30), shapes, fc.constantFrom(0.05, 0.5, 2, 9))
  .map(([spreadMs, tenths, jitterMs]) => {
    const positions = ['A', 'B', 'C', 's1', 's2', 's3'].map(
      (name, i) => [name, (spreadMs * (tenths[i] ?? 0)) / 10] as const,
    );
    return { positions: Object.fromEntries(positions), jitterMs };
  });

const steps = ['notice', '+try-failover', '+selected-slave'];
const anyStall: Arbitraries<PlannedStall & Moment> = {
  after: fc.constantFrom(...steps, ...steps, '+failover-state-wait-promotion', '+promoted-slave'),
  delayMs: fc.oneof(fc.constant(0), scale(0.1, 100), between(0, 250)),
  place: fc.constantFrom('callback', 'callback', 'instruction', 'idle'),
  skip: scale(1, 100).map((count) => Math.floor(count) - 1),
  promotions: fc.constantFrom(0, 0, 1, 2),
  ms: fc.oneof(scale(20, 3000), between(100, 1500)),
};

/** A stall through the promotion that begins between a question and the use of its answer. */
const stallInFlight: Arbitraries<PlannedStall & Moment> = {
  after: fc.constantFrom('+try-failover', '+selected-slave'),
  delayMs: between(0, 10),
  place: fc.constantFrom('reply', 'poll'),
  skip: fc.constantFrom(0, 0, 1, 2),
  promotions: fc.constant(1),
  ms: between(0, 2500),
};

/** A stall from just before the first event until after the promotion. */
const stallUnaware: Arbitraries<PlannedStall & Moment> = {
  ...stallInFlight,
  after: fc.constant('notice'),
  delayMs: between(noticeMs - 50, noticeMs),
  place: fc.constantFrom('callback', 'instruction'),
  skip: between(0, 10),
};

/** A stall in which the first event arrives, and that ends at about the earliest promotion. */
const stallAtFirstEvent: Arbitraries<PlannedStall & Moment> = {
  ...stallUnaware,
  delayMs: between(noticeMs - 10, noticeMs),
  skip: between(0, 3),
  promotions: fc.constant(0),
  ms: between(70, 130),
};

/** A stall during discovery. */
const stallAtStart: Arbitraries<PlannedStall> = {
  promotions: fc.constantFrom(1, 1, 0),
  ms: scale(50, 2000),
  place: fc.constantFrom('callback', 'poll', 'query', 'query'),
  skip: fc.oneof(fc.constant(0), between(0, 2), between(0, 100)),
};

const stalls = [anyStall, stallInFlight, stallUnaware, stallAtFirstEvent].map((one) => fc.record(one));
const lagMs = fc.oneof(fc.constant(0), between(0, 80), scale(150, 3000), scale(150, 3000));

const failovers = (afterMs: fc.Arbitrary<number>): fc.Arbitrary<PlannedFailover> =>
  fc.record({
    leader: fc.constantFrom(0, 0, 1, 2),
    afterMs,
    resets: sometimes(7, fc.subarray([0, 1, 2], { minLength: 1 }), []),
    lagsMs: sometimes(2, listOf(lagMs, 3), []),
    stalls: fc.array(fc.oneof(...stalls), { maxLength: 2 }),
    pause: sometimes(
      3,
      fc.record({
        after: anyStall.after,
        delayMs: between(0, 100),
        ms: fc.oneof(scale(5, 500), between(100, 500)),
      }),
      undefined,
    ),
  });

/** With long intervals, nothing wakes an idle process, and reports get old. */
const rarely = (ms: number): fc.Arbitrary<number | undefined> => sometimes(2, fc.constant(ms), undefined);

const anyHistory: fc.Arbitrary<PlannedHistory> = fc.record({
  ...baseHistory(
    {
      nodes: fc.constantFrom(3, 3, 2),
      sentinels: fc.constantFrom(3, 3, 3, 1),
      wantsReplicas: sometimes(30, fc.constant(true), false),
      sharesHosts: sometimes(5, fc.constant(true), false),
      priorities: listOf(fc.constantFrom(100, 100, 100, 150), 2),
      writeEveryMs: sometimes(4, scale(10, 300), undefined),
      fullSyncMs: fc.constantFrom(50, 50, 5000),
      configEpoch: between(0, 1),
      deniesWait: sometimes(8, fc.constant(true), false),
      deniesSentinelMaster: sometimes(8, fc.constant(true), false),
      geography: geographies,
    },
    {
      hold: sometimes(5, fc.constant({ leadMs: 100 }), undefined),
      pingIntervalMs: rarely(5000),
      roleIntervalMs: sometimes(4, fc.constant(5000), undefined),
      refreshIntervalMs: rarely(30_000),
    },
  ),
  process: fc.record({
    busy: fc.constantFrom(0, 0, 0.003, 0.03, 0.1),
    isPollOrdered: fc.boolean(),
    splitsReplies: fc.boolean(),
  }),
  writers: fc.array(
    fc.record({
      ...steadyWriters,
      everyMs: fc.oneof(scale(4, 30), scale(4, 100)),
      readsLargeValues: sometimes(8, fc.constant(true), false),
      burst: fc.constantFrom(1, 1, 1, 5, 20),
      chain: fc.constantFrom(0, 0, 2),
    }),
    { minLength: 1, maxLength: 2 },
  ),
  hasReader: sometimes(5, fc.constant(true), false),
  failovers: fc
    .tuple(
      failovers(fc.constant(0)),
      sometimes(6, failovers(fc.oneof(between(0, 1000), between(8000, 16_000))), undefined),
    )
    .map(([first, second]) => (second ? [first, second] : [first])),
  start: sometimes(
    4,
    fc.record({
      after: fc.constantFrom('notice', 'notice', 'notice', '+try-failover', '+promoted-slave'),
      delayMs: between(0, 300),
      stall: fc.option(fc.record(stallAtStart), { nil: undefined, freq: 3 }),
    }),
    undefined,
  ),
  firstWrite: sometimes(
    4,
    fc.record({ after: fc.constant('+try-failover'), delayMs: between(0, 100) }),
    undefined,
  ),
  writersRead: fc.boolean(),
});

/** A stall while the process waits for I/O, which it cannot notice before its next command. */
const freeze = fc.record({ ...stallUnaware, place: fc.constant('idle' as const) });

const reader: WriterSetup = {
  client: 'stream',
  resends: false,
  reconnects: true,
  everyMs: 80,
  burst: 1,
  chain: 0,
  isReader: true,
};

/** A late read on the short path needs several conditions at once, which would seldom coincide by chance. */
function withFrozenReader(history: PlannedHistory, stall: PlannedStall & Moment): PlannedHistory {
  return {
    ...history,
    process: { ...history.process, isPollOrdered: false },
    writers: [...history.writers, reader],
    failovers: history.failovers.map((one, at) => (at === 0 ? { ...one, stalls: [stall] } : one)),
  };
}

export const plannedHistories: fc.Arbitrary<PlannedHistory> = fc
  .tuple(anyHistory, sometimes(6, freeze, undefined))
  .map(([history, stall]) => (stall ? withFrozenReader(history, stall) : history));

export function plannedScript(simulation: Simulation, history: PlannedHistory): Script {
  checkSafeUntil(simulation);
  return new Operator(simulation, history).script();
}

/** Starts each failover once the sentinels agree, and the leader would select a replica that is online. */
class Operator {
  readonly #simulation: Simulation;
  readonly #history: PlannedHistory;
  #hasEnded = false;
  #planned: (Moment & { readonly run: () => void })[] = [];

  constructor(simulation: Simulation, history: PlannedHistory) {
    this.#simulation = simulation;
    this.#history = history;
    const { world } = simulation;
    world.onPublish = (channel) => this.#reach(channel);
    // A sentinel that still takes the candidate for a former master demotes it. That is no planned failover any more.
    world.onDemotion = (survivor) =>
      world.clock.after(0, () => {
        simulation.judge(world.node(survivor));
        simulation.process.exit();
      });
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
      if (start?.stall) this.#stall(start.stall, 0);
    };
    this.#writeDensely(0);
    if (start) this.#planned.push({ ...start, run: startApplication });
    else startApplication();
    if (firstWrite) this.#planned.push({ ...firstWrite, run: () => this.#writeDensely(noticeMs) });
    yield start ? 0 : firstWrite ? 1000 : 400;
    for (const failover of all) if (!(yield* this.#failOver(failover))) break;
    this.#hasEnded = true;
    yield* simulation.until(() => this.#planned.length === 0 && simulation.resolver !== undefined, 3000);
    if (simulation.resolver === undefined) startApplication();
    this.#writeDensely(0, true);
    yield* simulation.until(() => simulation.world.agreedMaster() !== undefined, maxWaitMs);
    yield* simulation.finish(() => this.#master, simulation.world.promotions.at(-1)?.at);
  }

  /** Returns whether the promotion has happened. */
  *#failOver({
    leader: index,
    afterMs,
    resets,
    lagsMs,
    stalls: all,
    pause,
  }: PlannedFailover): Script<boolean> {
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
    const master = simulation.world.node(this.#master);
    if (pause) this.#planned.push({ ...pause, run: () => master.pause(pause.ms) });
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
    process.stall({ ...stall, until: () => this.#hasEnded || world.promotions.length >= count });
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
function checkSafeUntil(simulation: Simulation): void {
  const { world, checker } = simulation;
  if ((world.setup.geography?.jitterMs ?? 0) > 2) return;
  let hasSent = false;
  let safeThrough = -Infinity;
  simulation.onStep = (topology) => {
    hasSent ||= simulation.target === 'A';
    if (!hasSent || topology.master?.host !== 'A' || world.promotions.length > 1) return;
    const until = simulation.subject.safeUntil(topology);
    if (until < Infinity) safeThrough = Math.max(safeThrough, until);
    const promotedAt = world.promotions[0]?.at ?? Infinity;
    // No reply is read during a stall, so it does not matter which moment of it is named.
    const stall = simulation.process.stops.find(({ from, to }) => from <= promotedAt && promotedAt < to);
    const lateMs = safeThrough - (stall?.to ?? promotedAt);
    if (lateMs > 0) checker.fail('safeUntil is never late', `${lateMs.toFixed(1)} ms after the promotion`);
  };
}
