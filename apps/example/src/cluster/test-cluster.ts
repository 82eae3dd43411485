import type { Cluster, Member } from '@switchmaster/testing';
import type { ProcessState } from '../page/messages.ts';

/** The state of a server process, as known to the test kit. */
export interface ServerState {
  readonly address: string;
  readonly state: ProcessState;
  readonly isolated: boolean;
}

/** The test cluster, and which of its servers are isolated. */
export class TestCluster {
  readonly cluster: Cluster;
  readonly #isolated = new Set<string>();

  constructor(cluster: Cluster) {
    this.cluster = cluster;
  }

  get nodes(): readonly ServerState[] {
    return this.cluster.nodes.map((node) => this.#stateOf(node));
  }

  get sentinels(): readonly ServerState[] {
    return this.cluster.sentinelHandles.map((sentinel) => this.#stateOf(sentinel));
  }

  async isolate(address: string): Promise<void> {
    this.#isolated.add(address);
    await this.cluster.isolate(address);
  }

  async heal(): Promise<void> {
    await this.cluster.heal();
    this.#isolated.clear();
  }

  /**
   * Whether no failover is in progress, the sentinels agree, and all reachable nodes replicate from the
   * master.
   */
  async isSettled(): Promise<boolean> {
    try {
      const { address } = await this.cluster.settled(undefined, { timeoutMs: 0 });
      return !this.#isolated.has(address);
    } catch {
      return false;
    }
  }

  #stateOf({ address, state }: Member): ServerState {
    return { address, state: state === 'stopped' ? 'dead' : state, isolated: this.#isolated.has(address) };
  }
}
