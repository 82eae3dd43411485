import type { ClientFactory } from '../clients/client.ts';
import { judge } from '../judge/judge.ts';
import { Outcome, type Verdict } from '../judge/outcome.ts';
import { Reference } from '../judge/reference.ts';
import { compile, largePipeline } from '../programs/compile.ts';
import type { ClientName, Scenario, Schedule } from '../programs/scenario.ts';
import { Random } from '@switchmaster/test-support/random';
import { Run, type NamedPhase, type Plan } from '../run.ts';
import type { Servers } from '../servers/servers.ts';
import { poll } from '../time.ts';
import type { Transcript } from '../transcript.ts';
import { faults } from '../world/faults.ts';
import { World } from '../world/world.ts';

export interface Result {
  readonly schedule: Schedule;
  readonly verdict: Verdict | undefined;
}

/** A library is loaded only when it is needed, which takes a second or so. */
const clients: Record<ClientName, () => Promise<{ create: ClientFactory }>> = {
  stream: () => import('../clients/stream.ts'),
  ioredis: () => import('../clients/ioredis.ts'),
  'node-redis': () => import('../clients/node-redis.ts'),
};

/** Runs and judges schedules. */
export class Explorer {
  readonly #servers: Servers;
  readonly #reference: Reference;
  #transcript: Transcript | undefined;

  constructor(servers: Servers) {
    this.#servers = servers;
    this.#reference = new Reference(servers);
    for (const event of ['uncaughtException', 'unhandledRejection'])
      process.on(event, (error: unknown) => this.#transcript?.thrown(event, error));
  }

  async replay(schedule: Schedule, print?: (line: string) => void): Promise<Result> {
    const { create } = await clients[schedule.client]();
    const plan = { groups: compile(schedule), phases: phasesOf(schedule), gaps: schedule.gaps };
    return await this.#check(schedule, create, plan, print);
  }

  /**
   * Starts the first fault at every step of the program, `rounds` times. The other gaps are random. With a shutdown, it is
   * that which comes at every step.
   */
  async *explore(scenario: Scenario, rounds: number): AsyncIterable<Result> {
    const { create } = await clients[scenario.client]();
    const [groups, phases] = [compile(scenario), phasesOf(scenario)];
    const random = Random.scattered(scenario.program.length);
    const swept = scenario.options.shutdown?.phase ?? 0;
    const { stride, maxStep } = sweepOf(scenario);
    const seen = new Set<string>();
    for (let round = 0; round < rounds; round++) {
      const earlier = Array.from({ length: swept }, () => randomGap(random));
      // The first schedule of a round shows how many steps there are.
      for (let step = -1, last = -1; step <= last; step += step < 0 ? 1 : stride) {
        const later = phases.slice(swept + 1).map(() => randomGap(random));
        const gaps = [...earlier, step < 0 ? maxStep : step, ...later];
        if (step >= 0 && seen.has(gaps.join())) continue;
        const result = await this.#check(scenario, create, { groups, phases, gaps });
        if (step < 0) last = result.schedule.gaps[swept] ?? -1;
        const actual = result.schedule.gaps.join();
        if (!seen.has(actual)) yield result;
        seen.add(actual).add(gaps.join());
      }
    }
  }

  /** Frees the memory of what the servers have answered. */
  forget(): void {
    this.#servers.forget();
    this.#reference.forget();
  }

  async #check(
    scenario: Scenario,
    create: ClientFactory,
    plan: Plan,
    print?: (line: string) => void,
  ): Promise<Result> {
    const world = new World(this.#servers, scenario.options, 'master', print);
    const run = new Run(world, create, plan);
    this.#transcript = run.transcript;
    await run.execute();
    const outcome = new Outcome(scenario, world, run.transcript, run.isComplete);
    await run.close();
    // Node.js reports an unhandled rejection only when there are no more ticks.
    await poll();
    return { schedule: { ...scenario, gaps: run.gaps }, verdict: await judge(outcome, this.#reference) };
  }
}

/** The steps at which a fault starts. Only resends and polling come after the last, and long programs are sampled. */
function sweepOf({ program }: Scenario): { stride: number; maxStep: number } {
  if (program.includes(largePipeline)) return { stride: 17, maxStep: 450 };
  return program.includes('huge') ? { stride: 3, maxStep: 30 } : { stride: 1, maxStep: 60 };
}

/** Most gaps are short, because the narrow windows are right after another phase. */
function randomGap(random: Random): number {
  return Math.floor(random.fraction() ** 2 * 20);
}

/** A shutdown lets the fault that has begun run to its end. A closed resolver could not follow a later one. */
function phasesOf(scenario: Scenario): NamedPhase[] {
  const { shutdown } = scenario.options;
  const all: NamedPhase[] = [];
  for (const name of scenario.faults) {
    const phases = faults[name];
    if (!phases) throw new Error(`Unknown fault ${name}. Use one of ${Object.keys(faults).join(', ')}.`);
    if (all.length >= (shutdown?.phase ?? Infinity)) break;
    all.push(...phases.map((act, at) => ({ name: `${name}, phase ${at + 1} of ${phases.length}`, act })));
  }
  return shutdown
    ? all.toSpliced(shutdown.phase, 0, { name: `shutdown: ${shutdown.kind}`, act: shutdown.kind })
    : all;
}
