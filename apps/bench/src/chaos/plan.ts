import { Random } from '@switchmaster/test-support/random';
import { randomStall, type Stall } from '@switchmaster/testing';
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
  const choices = new Random(seed * 100_003 + episode);
  const steps = Array.from({ length: choices.between(1, maxSteps) }, (): Step => {
    const fault = choices.pick(weightedFaults);
    const [afterMs, random] = [choices.between(0, maxDelayMs), choices.between(0, 1_000_000)];
    return { fault, afterMs, random, stall: random < 500_000 ? randomStall(random) : undefined };
  });
  return { steps, mayLose: mayLose(steps.map(({ fault }) => fault.risk)) };
}

/** Replication is asynchronous, so a crash or a disrupted failover may lose the most recent writes. */
export function mayLose(risks: readonly LossRisk[]): boolean {
  return risks.includes('master') || (risks.includes('planned') && risks.includes('participant'));
}
