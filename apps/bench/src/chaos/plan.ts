import { randomStall, type Stall } from '@switchmaster/testing';
import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';
import { type LossRisk, type Fault, faults } from './faults.ts';

/** A fault, and its delay after the previous one. */
export interface Step {
  readonly fault: Fault;
  readonly afterMs: number;
  /** Seeded random number for the choices that the fault makes. */
  readonly random: number;
  /** Half of the faults come with a stall of the client process. */
  readonly stall?: Stall | undefined;
}

/** The faults of one episode. */
export interface Plan {
  readonly steps: readonly Step[];
  /** Whether these faults are allowed to lose acknowledged writes. */
  readonly mayLose: boolean;
}

const maxSteps = 4;
const maxDelayMs = 700;
const weightedFaults = faults.flatMap((fault) => Array.from({ length: fault.weight }, () => fault));

/** Generates an episode's plan. The result depends only on the seed and the episode number. */
export function planOf(seed: number, episode: number): Plan {
  const generator = xoroshiro128plus(seed * 100_003 + episode);
  const randomInt = (from: number, to: number): number => uniformInt(generator, from, to);
  const steps = Array.from({ length: randomInt(1, maxSteps) }, (): Step[] => {
    const fault = weightedFaults[randomInt(0, weightedFaults.length - 1)];
    const [afterMs, random] = [randomInt(0, maxDelayMs), randomInt(0, 1_000_000)];
    const stall = random < 500_000 ? randomStall(random) : undefined;
    return fault ? [{ fault, afterMs, random, stall }] : [];
  }).flat();
  return { steps, mayLose: mayLose(steps.map(({ fault }) => fault.risk)) };
}

/** Replication is asynchronous, so a crash or a disrupted failover may lose the most recent writes. */
export function mayLose(risks: readonly LossRisk[]): boolean {
  return risks.includes('master') || (risks.includes('planned') && risks.includes('participant'));
}
