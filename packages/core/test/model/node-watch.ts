import { pauseBeforeNext, type Pace } from '../../src/judgement/pace.ts';
import type { NodeRole } from '../../src/judgement/node-role.ts';
import type { Unreachable } from '../../src/judgement/topology.ts';
import type { Deployment } from './deployment.ts';
import { client } from './network.ts';
import type { RedisNode } from './redis-node.ts';

/** Shorter pauses would add steps to a history, and change no decision. */
const leastPauseMs = 20;
const steadyMs = 1000;
const answerTimeoutMs = 1000;

const unreachable: Unreachable = { kind: 'unreachable', error: new Error('unreachable') };

interface Question {
  readonly since: number;
  /** The first question was lost with its connection. */
  readonly isSecond: boolean;
}

/** What `node-watch.ts` does for one node, without the socket. */
export class ModelNodeWatch {
  readonly #world: Deployment;
  readonly #node: RedisNode;
  readonly #report: (role: NodeRole | Unreachable) => void;
  #pace: Pace;
  #asking: Question | undefined;
  #times = 0;
  #failures = 0;
  #closed = false;
  #cancel: () => void = () => {};
  readonly #disconnect: () => void;

  constructor(
    world: Deployment,
    node: RedisNode,
    pace: Pace,
    report: (role: NodeRole | Unreachable) => void,
  ) {
    this.#world = world;
    this.#node = node;
    this.#pace = pace;
    this.#report = report;
    this.#disconnect = node.connect(() => this.#broken());
    this.#ask();
  }

  lookAt(pace: Pace): void {
    if (pace === this.#pace) return;
    const before = this.#delayMs();
    this.#pace = pace;
    this.#times = 0;
    if (this.#delayMs() < before) this.#ask();
  }

  close(): void {
    this.#closed = true;
    this.#cancel();
    this.#disconnect();
  }

  #ask(isSecond = false): void {
    this.#cancel();
    if (this.#asking || this.#closed) return;
    const { clock, network } = this.#world;
    const asking = { since: clock.now, isSecond };
    this.#asking = asking;
    this.#times += 1;
    const attempt = (): void => {
      if (this.#asking !== asking) return;
      const isOpen = network.isOpen(client, this.#node.name);
      const late = clock.now - asking.since >= answerTimeoutMs;
      const role =
        isOpen && this.#node.state === 'up'
          ? this.#node.role
          : late || (isOpen && this.#node.state === 'down')
            ? unreachable
            : undefined;
      if (role) clock.after(network.latencyMs(), () => this.#answered(asking, role));
      else clock.after(50, attempt);
    };
    clock.after(network.latencyMs(), attempt);
  }

  /** An unanswered question is repeated once, on a fresh connection. */
  #broken(): void {
    const asking = this.#asking;
    this.#world.clock.after(1, () => {
      if (asking?.isSecond) return this.#answered(asking, unreachable);
      if (this.#asking === asking) this.#asking = undefined;
      this.#ask(asking !== undefined);
    });
  }

  #answered(asking: Question, role: NodeRole | Unreachable): void {
    if (this.#asking !== asking || this.#closed) return;
    this.#asking = undefined;
    this.#failures = role.kind === 'unreachable' ? this.#failures + 1 : 0;
    this.#report(role);
    // The report may have changed the pace, or closed this watch.
    if (this.#isIdle()) this.#cancel = this.#world.clock.after(this.#delayMs(), () => this.#ask());
  }

  #isIdle(): boolean {
    return !this.#closed && this.#asking === undefined;
  }

  #delayMs(): number {
    const asked = { pace: this.#pace, times: this.#times, failures: this.#failures, steadyMs };
    return Math.max(leastPauseMs, pauseBeforeNext(asked, this.#world.chance.fraction()));
  }
}
