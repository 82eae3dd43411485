import { after, deadline } from '../clock.ts';
import { nextDeadline } from '../topology/decisions.ts';
import { nextHoldAt } from '../topology/holds/start-time.ts';
import type { Topology } from '../topology/state/topology.ts';
import { scheduleHold } from '../event-loop/due-holds.ts';

/** Calls `tick` when the rules have to run without an observation. */
export class TickTimer {
  readonly #tick: () => void;
  #cancel: () => void = () => {};
  #closed = false;

  constructor(tick: () => void) {
    this.#tick = tick;
  }

  schedule(topology: Topology, now: number): void {
    if (this.#closed) return;
    this.#cancel();
    const due = nextDeadline(topology, now);
    const holdAt = nextHoldAt(topology);
    scheduleHold(this.#tick, holdAt);
    if (due === Infinity) return;
    // A hold must start on time, so its timer does not wait for pending I/O.
    const wait = due === holdAt ? after : deadline;
    this.#cancel = wait(Math.ceil(due - now), this.#tick);
  }

  close(): void {
    this.#closed = true;
    this.#cancel();
    scheduleHold(this.#tick, Infinity);
  }
}
