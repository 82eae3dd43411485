import { sameAddress, type NodeAddress } from '../address.ts';
import { isSwitchmasterError } from '../errors.ts';
import type { NodeRole } from '../topology/replies/node-role.ts';
import type { Observation, Topology, Unreachable } from '../topology/state/topology.ts';
import { createCloseController } from '../waiters.ts';
import { SlowConnections } from '../wire/slow/slow-connections.ts';
import type { GuardContext } from './types.ts';
import { permissionProbes } from './queries.ts';
import { DownAfterOverride } from './down-after-override.ts';
import { OutageMonitor } from './outage-monitor.ts';
import { WriteMonitor } from './write-monitor.ts';

/** Starts a failover of a dead master sooner than Sentinel would. */
export class Guard {
  readonly #context: GuardContext;
  readonly #downAfterOverride: DownAfterOverride;
  #outageMonitor: OutageMonitor | undefined;
  #writeMonitor: WriteMonitor | undefined;
  readonly #closing = createCloseController();
  readonly #slowConnections = new SlowConnections(this.#closing.signal);
  /** The last process at the master's address that the guard has accepted. */
  #checked: { readonly master: NodeAddress; readonly runId: string | undefined } | undefined;

  constructor(context: GuardContext) {
    const slowConnections = this.#slowConnections;
    this.#context = {
      ...context,
      endpoint: (address) => ({ ...context.endpoint(address), slowConnections }),
    };
    this.#downAfterOverride = new DownAfterOverride(context);
  }

  /** Called after each topology update. The guard only acts on a master whose role had been verified. */
  observe({ master, masterInstance }: Topology, observation: Observation): void {
    // A listener may have closed the resolver during this update.
    if (this.#closing.signal.aborted) return;
    if (observation.type === 'sentinel' && observation.view.state === 'connected') {
      this.#checkPermissions(observation.sentinel);
      if (!this.#outageMonitor) this.#restore([observation.sentinel]);
    }
    const monitor = this.#outageMonitor;
    if (monitor && (monitor.isClosed || !master || !sameAddress(master, monitor.master))) {
      if (monitor.checkedRunId) this.#checked = { master: monitor.master, runId: monitor.checkedRunId };
      this.#end();
      this.#restore(this.#context.sentinels().keys());
    }
    if (!master) return;
    // The master can restart before it is polled again, so the process at the discovery or the move counts.
    if (!this.#checked || !sameAddress(this.#checked.master, master)) {
      if (this.#checked) this.#slowConnections.discard(this.#checked.master);
      this.#checked = { master, runId: masterInstance?.runId };
      this.#writeMonitor?.close();
      this.#writeMonitor = undefined;
    }
    if (observation.type === 'role' && sameAddress(observation.address, master))
      this.#checkMaster(master, observation.role);
  }

  /** Starts a monitor if the master is unreachable, or has restarted without one having checked its data. */
  #checkMaster(master: NodeAddress, role: NodeRole | Unreachable): void {
    if (this.#outageMonitor) return;
    if (role.kind === 'master' && role.replicas)
      this.#writeMonitor ??= new WriteMonitor(this.#context.endpoint(master));
    const runId = this.#checked?.runId;
    if (role.kind !== 'unreachable') {
      this.#checked = { master, runId: role.instance?.runId ?? runId };
      if (runId === undefined || runId === this.#checked.runId) return;
    }
    const cause = role.kind === 'unreachable' ? role.error : undefined;
    const before = { cause, runId, unsavedAt: this.#writeMonitor?.unsavedAt };
    this.#outageMonitor = new OutageMonitor(master, this.#context, this.#downAfterOverride, before);
  }

  /** Reports a missing ACL permission now, instead of during an outage. */
  #checkPermissions(sentinel: string): void {
    this.#context.request(sentinel, permissionProbes()).catch((error: unknown) => {
      if (isSwitchmasterError(error) && error.code === 'AUTH_REFUSED') this.#context.fail(error);
    });
  }

  /** Another guard may have been killed before it could restore `down-after-milliseconds`. */
  #restore(sentinels: Iterable<string>): void {
    if (!this.#context.settings.dryRun) this.#downAfterOverride.restore(sentinels);
  }

  close(): void {
    this.#closing.abort();
    this.#end();
    this.#writeMonitor?.close();
    this.#downAfterOverride.close();
  }

  #end(): void {
    this.#outageMonitor?.close();
    this.#outageMonitor = undefined;
  }
}
