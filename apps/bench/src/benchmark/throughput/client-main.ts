// Keeps one client alive in its own process, and runs a load for a short time whenever the parent calls.

import { clientSpec } from '../../clients/index.ts';
import { cpuMsOf } from '../../util/cpu-time.ts';
import { serveCalls } from '../../util/remote.ts';
import type { Slice } from './compare.ts';
import type { ThroughputLoad } from './loads.ts';
import { type Operation, workloads } from './operations.ts';
import type { Target } from './servers.ts';

export class ClientHost {
  readonly #prepared = new Map<string, { operation: Operation; proxyPid: number | undefined }>();
  #started = 0;

  /** Connects once for `loads`, which have the same operation and network. */
  async connect(
    name: string,
    { deployment, proxyPid }: Target,
    loads: readonly ThroughputLoad[],
  ): Promise<void> {
    if (!loads[0]) return;
    const workload = await workloads[loads[0].operation](() => clientSpec(name).connect(deployment));
    for (const { id, inFlight } of loads) {
      const operation = workload(inFlight);
      await operation(this.#started++);
      this.#prepared.set(id, { operation, proxyPid });
    }
  }

  async run({ id, inFlight }: ThroughputLoad, durationMs: number): Promise<Slice> {
    const prepared = this.#prepared.get(id);
    if (!prepared) throw new Error(`Call connect() before running the load ${id}.`);
    const { operation, proxyPid } = prepared;
    const [first, cpuBefore, startAt] = [this.#started, cpuMs(proxyPid), performance.now()];
    const repeat = async (): Promise<void> => {
      do await operation(this.#started++);
      while (performance.now() < startAt + durationMs);
    };
    await Promise.all(Array.from({ length: inFlight }, repeat));
    const elapsedMs = performance.now() - startAt;
    return { operations: this.#started - first, elapsedMs, cpuMs: cpuMs(proxyPid) - cpuBefore };
  }
}

/** The CPU time of all threads of this process, and of the proxy if there is one. */
function cpuMs(proxyPid: number | undefined): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000 + (proxyPid === undefined ? 0 : cpuMsOf(proxyPid));
}

serveCalls(() => new ClientHost());
