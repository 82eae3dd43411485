import type { NodeAddress } from '../address.ts';
import { isSwitchmasterError, SwitchmasterError } from '../errors.ts';
import { diagnose } from '../topology/reporting/diagnosis.ts';
import { createCloseController, Waiters } from '../waiters.ts';
import type { MasterMonitor } from './master-monitor.ts';
import { writableMaster } from './writable-master.ts';

/** The calls of one resolver that wait for a change of the topology, until the resolver closes. */
export class MasterWaiters {
  readonly #monitor: MasterMonitor;
  readonly #waiters = new Waiters();
  readonly #closing = createCloseController();

  constructor(monitor: MasterMonitor) {
    this.#monitor = monitor;
  }

  get closing(): AbortSignal {
    return this.#closing.signal;
  }

  get isClosed(): boolean {
    return this.#closing.signal.aborted;
  }

  /** Resolves with the first result of `check` that is not `undefined`. */
  wait<Result>(check: () => Result | undefined, signal: AbortSignal | undefined): Promise<Result> {
    return this.#waiters.wait(check, signal, () => this.diagnose());
  }

  /** Call this after each change of the topology. */
  check(): void {
    this.#waiters.check();
  }

  /** Returns {@link writableMaster}. Throws if waiting for it is pointless. */
  writableMaster(waitForName = false): NodeAddress | undefined {
    if (this.isClosed) throw this.diagnose();
    try {
      return writableMaster(this.#monitor.topology, this.#monitor.snapshot);
    } catch (error) {
      if (waitForName && isSwitchmasterError(error) && error.code === 'NAME_UNKNOWN') return undefined;
      throw error;
    }
  }

  /** The reason why there is no usable master. */
  diagnose(): SwitchmasterError {
    return this.isClosed
      ? this.#closedError()
      : diagnose(this.#monitor.snapshot.name, this.#monitor.topology);
  }

  close(): void {
    this.#closing.abort(this.#closedError());
    this.#waiters.rejectAll(this.#closedError());
  }

  #closedError(): SwitchmasterError {
    return new SwitchmasterError('CLOSED', `The resolver for '${this.#monitor.snapshot.name}' is closed.`);
  }
}
