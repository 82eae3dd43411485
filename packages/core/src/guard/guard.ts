import { sameAddress } from '../address.ts';
import { isSwitchmasterError } from '../errors.ts';
import type { Observation, Topology } from '../topology/topology.ts';
import type { GuardContext } from './types.ts';
import { permissionProbes } from './queries.ts';
import { DownAfterOverride } from './down-after-override.ts';
import { OutageMonitor } from './outage-monitor.ts';

/** Starts a failover of a dead master sooner than Sentinel would. Idle until the resolver loses the master. */
export class Guard {
  readonly #context: GuardContext;
  readonly #downAfterOverride: DownAfterOverride;
  #outageMonitor: OutageMonitor | undefined;

  constructor(context: GuardContext) {
    this.#context = context;
    this.#downAfterOverride = new DownAfterOverride(context);
  }

  /** Called after each topology update. The guard only acts on a master whose role had been verified. */
  observe({ master }: Topology, observation: Observation): void {
    if (observation.type === 'sentinel' && observation.view.state === 'connected') {
      this.#checkPermissions(observation.sentinel);
      if (!this.#outageMonitor) this.#restore([observation.sentinel]);
    }
    const monitor = this.#outageMonitor;
    if (monitor && (monitor.isOver || !master || !sameAddress(master, monitor.master))) {
      this.#end();
      this.#restore(this.#context.sentinels().keys());
    }
    if (!master || observation.type !== 'role' || !sameAddress(observation.address, master)) return;
    if (observation.role.kind === 'unreachable')
      this.#outageMonitor ??= new OutageMonitor(
        master,
        this.#context,
        this.#downAfterOverride,
        observation.role.error,
      );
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
    this.#end();
    this.#downAfterOverride.close();
  }

  #end(): void {
    this.#outageMonitor?.close();
    this.#outageMonitor = undefined;
  }
}
