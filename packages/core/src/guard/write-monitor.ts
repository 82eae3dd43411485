import { NodeMonitor, type PollResult } from '../nodes/node-monitor.ts';
import type { Replication, ReplicationPosition } from '../topology/replies/replication.ts';
import type { Endpoint } from '../wire/dial.ts';

const polling = { rate: 'idle', info: 'offsets', idleMs: 1000 } as const;

/** Polls a master's change counter. After a restart, nothing else shows that existing keys had been modified. */
export class WriteMonitor {
  /** The last position at which the master had a new write that was in no snapshot. */
  unsavedAt: ReplicationPosition | undefined;
  #last: Replication = {};
  readonly #monitor: NodeMonitor;

  constructor(master: Endpoint) {
    this.#monitor = new NodeMonitor(master, polling, this.#record.bind(this), () => {});
  }

  close(): void {
    this.#monitor.close();
  }

  #record({ role }: PollResult): void {
    if (role.kind !== 'master') return;
    const { history, changes = 0 } = role;
    const hasChanged = history?.id === this.#last.history?.id && changes !== this.#last.changes;
    if (hasChanged && changes > 0) this.unsavedAt = history;
    this.#last = role;
  }
}
