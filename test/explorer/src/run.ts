import type { Client, ClientFactory } from './clients/client.ts';
import { pauseMs, type Group } from './programs/compile.ts';
import type { Shutdown } from './programs/scenario.ts';
import { Random } from '@switchmaster/test-support/random';
import { clock } from './time.ts';
import { Traffic } from './traffic.ts';
import { Transcript } from './transcript.ts';
import type { Phase } from './world/faults.ts';
import type { Action, World } from './world/world.ts';

export interface NamedPhase {
  readonly name: string;
  readonly act: Phase | Shutdown;
}

export interface Plan {
  readonly groups: readonly Group[];
  readonly phases: readonly NamedPhase[];
  readonly gaps: readonly number[];
}

const maxSteps = 4000;
/** The longest time before the next phase of a fault, and before the probe. */
const maxGapMs = 3000;
/** The same during steady traffic. */
const maxTrafficGapMs = 300;
/** A client that has not finished this long after the last phase hangs. */
const maxRecoveryMs = 30_000;

/** Runs a program through one schedule. */
export class Run {
  readonly world: World;
  readonly transcript: Transcript;
  /** The actual gaps. One is shorter than planned if nothing else could happen. */
  readonly gaps: number[] = [];
  readonly #plan: Plan;
  readonly #client: Client;
  readonly #random: Random;
  #sentGroups = 0;
  #writes: (() => void)[] = [];
  #pause: 'none' | 'running' | 'over' = 'none';
  #traffic: Traffic | undefined;
  /** Whether the application has closed its client. */
  #hasStopped = false;
  #steps = 0;
  #lastPhaseAt = clock.now;

  constructor(world: World, createClient: ClientFactory, plan: Plan) {
    this.world = world;
    this.transcript = new Transcript(world);
    this.#plan = plan;
    this.#client = createClient(world, this.transcript);
    this.#random = Random.scattered(Number(world.options.order));
  }

  /** Whether the program has run to its end, or to the end of the stream. */
  get isComplete(): boolean {
    const { closed, pending } = this.transcript;
    return closed !== undefined || (pending === 0 && !this.#nextGroup && this.#writes.length === 0);
  }

  async execute(): Promise<void> {
    const { world } = this;
    await this.#perform(() => {});
    for (let action = this.#next(); action && !this.#isEndless; action = this.#next())
      await this.#perform(action);
    if (this.transcript.calls.some(({ command }) => command.name.endsWith('SUBSCRIBE'))) {
      for (const channel of ['a', 'b'])
        await this.#perform(() => world.master.run(`PUBLISH ${channel} probe`));
      await this.#drain(0);
    }
    this.transcript.isOver = true;
  }

  /** Ends the client, and runs what it has scheduled, so that nothing of it is left for the next schedule. */
  async close(): Promise<void> {
    await this.#perform(() => this.#client.destroy());
    for (let left = maxSteps; clock.immediates.size > 0 && left > 0; left--)
      await this.#perform(() => clock.runImmediates());
  }

  /** A step calls the client's timers and listeners, so what it throws would be uncaught in an application. */
  #perform(action: Action): Promise<void> {
    return this.world.perform(() => {
      try {
        return action();
      } catch (error) {
        return this.#recordUncaught(error);
      }
    });
  }

  readonly #recordUncaught = (error: unknown): void => this.transcript.thrown('uncaughtException', error);

  get #isEndless(): boolean {
    return this.world.step >= maxSteps || this.world.facts.isResendingForever;
  }

  get #nextGroup(): Group | undefined {
    return this.#hasStopped ? undefined : this.#plan.groups[this.#sentGroups];
  }

  #next(): Action | undefined {
    const phase = this.#plan.phases[this.gaps.length];
    const action = this.#nextAction(phase !== undefined);
    const isCounted = this.world.options.cold === true || this.#sentGroups > 1;
    if (phase && (!action || (isCounted && this.#steps >= (this.#plan.gaps[this.gaps.length] ?? 0))))
      return () => this.#begin(phase);
    if (isCounted && !this.#traffic?.isWaiting) this.#steps++;
    return action;
  }

  #nextAction(hasPhase: boolean): Action | undefined {
    const { world } = this;
    this.#advanceTraffic(hasPhase);
    const actions = world.actions();
    if (this.#mayWrite()) actions.unshift(this.#write);
    if (actions.length > 0) return this.#choose(actions);
    const isIdle =
      this.transcript.pending === 0 && this.#isReady && this.#pause !== 'running' && !this.#traffic;
    const timer = world.timer(this.#lastPhaseAt + this.#maxWaitMs(hasPhase, isIdle));
    if (this.transcript.closed || timer || hasPhase) return timer;
    return isIdle && this.#nextGroup ? this.#write : undefined;
  }

  get #isReady(): boolean {
    return this.#client.isReady || this.world.facts.shutdownAt < Infinity;
  }

  #maxWaitMs(hasPhase: boolean, isIdle: boolean): number {
    if (hasPhase && this.#traffic) return maxTrafficGapMs;
    return hasPhase || isIdle ? maxGapMs : maxRecoveryMs;
  }

  #advanceTraffic(hasPhase: boolean): void {
    const group = this.#nextGroup;
    const [command] = group?.when === '^' && this.#writes.length === 0 ? group.commands : [];
    if (command && this.#isReady && (this.gaps.length > 0 || !hasPhase))
      this.#traffic ??= new Traffic(command, this.#client, this.transcript, this.world.facts);
    if (!this.#traffic || !(this.#traffic.isOver || this.#hasStopped)) return;
    this.#traffic.stop();
    this.#traffic = undefined;
    this.#sentGroups++;
  }

  #choose(actions: readonly Action[]): Action | undefined {
    const { order } = this.world.options;
    return typeof order === 'number' && actions.length > 0
      ? this.#random.pick(actions)
      : actions.at(order === 'server first' ? 0 : -1);
  }

  #mayWrite(): boolean {
    if (!this.#isReady || this.transcript.closed) return false;
    const when = this.#nextGroup?.when;
    if (this.#writes.length > 0 || when === '&') return true;
    if (this.transcript.pending > 0) return false;
    if (when === '~' && this.#pause === 'none') {
      this.#pause = 'running';
      clock.after(pauseMs, () => (this.#pause = 'over'));
    }
    return when === ';' || (when === '~' && this.#pause === 'over');
  }

  readonly #write = (): void => {
    const group = this.#writes.length === 0 && this.#nextGroup;
    if (group) {
      const calls = group.commands.map((command) => this.transcript.prepare(command));
      this.#writes = this.#client.writesFor(calls);
      this.#sentGroups++;
      this.#pause = 'none';
    }
    this.#writes.shift()?.();
  };

  #begin({ name, act }: NamedPhase): Promise<void> | void {
    this.world.trace?.(`FAULT ${name}`);
    this.gaps.push(this.#steps);
    this.#steps = 0;
    this.#lastPhaseAt = clock.now;
    const { facts, step } = this.world;
    if (this.gaps.length === this.#plan.phases.length) facts.faultsEndedAt = clock.now;
    if (typeof act === 'string') return this.#shutDown(act);
    facts.firstFaultAt = Math.min(facts.firstFaultAt, step);
    const result = act(this.world);
    if (result) return result.catch(this.#recordUncaught);
  }

  #shutDown(kind: Shutdown): void {
    const { world } = this;
    world.facts.shutdownAt = world.step;
    if (kind === 'resolver') return world.resolver.close();
    this.#hasStopped = true;
    this.#writes = [];
    this.#client[kind]();
  }

  async #drain(durationMs: number): Promise<void> {
    const { world } = this;
    const limit = clock.now + durationMs;
    const next = (): Action | undefined => world.actions()[0] ?? world.timer(limit);
    for (let action = next(); action && !this.#isEndless; action = next()) await this.#perform(action);
  }
}
