import { debug } from '@switchmaster/core/internal';
import { clock } from '../clock.ts';
import {
  nextTickAt,
  step,
  transitions,
  type Availability,
  type BreakerSettings,
  type Effect,
  type Input,
} from './state.ts';

export type ChangeListener = (previous: Availability, effects: readonly Effect[]) => void;

/** Passes the inputs to `step()`, and owns its timer. */
export class Driver {
  readonly #settings: BreakerSettings;
  readonly #onChange: ChangeListener;
  #availability: Availability;
  #timer: NodeJS.Timeout | undefined;
  #isClosed = false;

  constructor(first: Availability, settings: BreakerSettings, onChange: ChangeListener) {
    this.#availability = first;
    this.#settings = settings;
    this.#onChange = onChange;
  }

  get availability(): Availability {
    return this.#availability;
  }

  dispatch(input: Input, now: number = clock.now()): void {
    if (this.#isClosed) return;
    const previous = this.#availability;
    const result = step(previous, input, now, this.#settings);
    // A timer can fire slightly early, and then has to be set again.
    if (result[0] === previous && result.length === 1 && input !== 'tick') return;
    const [next, ...effects] = result;
    const [from, to] = [previous.state.name, next.state.name];
    if (from !== to && !transitions[from].includes(to))
      throw new Error(`The cache cannot go from ${from} to ${to}.`);
    if (from !== to || effects.length > 0)
      debug?.(`cache ${input}: ${[`${from} -> ${to}`, ...effects].join(', ')}`);
    this.#availability = next;
    this.#setTimer(now);
    this.#onChange(previous, effects);
  }

  close(): void {
    this.#isClosed = true;
    clock.clearTimeout(this.#timer);
  }

  #setTimer(now: number): void {
    clock.clearTimeout(this.#timer);
    const delayMs = Math.max(1, Math.ceil(nextTickAt(this.#availability) - now));
    if (delayMs < Infinity) this.#timer = clock.setTimeout(() => this.dispatch('tick'), delayMs).unref();
  }
}
