import { NodeMonitor, type PollResult } from '../nodes/node-monitor.ts';
import type { Replication, ReplicationPosition } from '../topology/replies/replication.ts';
import type { Endpoint } from '../wire/dial.ts';

const polling = { rate: 'idle', info: 'offsets', idleMs: 1000 } as const;

/** Polls a master's change counter. After a restart, nothing else shows that existing keys had been modified. */
export class WriteMonitor {
  /** A snapshot that precedes this position lacks a write. */
  unsavedAt: ReplicationPosition | undefined;
  #last: Replication = {};
  readonly #monitor: NodeMonitor;

  constructor(master: Endpoint) {
    this.#monitor = new NodeMonitor(
      () => master,
      polling,
      this.#record.bind(this),
      () => {},
    );
  }

  close(): void {
    this.#monitor.close();
  }

  #record({ role }: PollResult): void {
    if (role.kind !== 'master') return;
    this.unsavedAt = writeBetween(this.#last, role) ?? this.unsavedAt;
    this.#last = role;
  }
}

/** If the polls show an unsaved write, returns a position that every snapshot with that write has reached. */
export function writeBetween(last: Replication, next: Replication): ReplicationPosition | undefined {
  if (!next.changes || (last.history && last.history.id !== next.history?.id)) return undefined;
  // Only a later snapshot can have the write, even if it preceded the first poll.
  if (!next.isSaving) return next.history;
  if (!last.history) return undefined;
  // A BGSAVE in progress may have the write. It began after the last poll, but can precede the offset of this one.
  if (savedAt(next) !== savedAt(last)) return last.history;
  return next.changes === last.changes ? undefined : { ...last.history, offset: last.history.offset + 1 };
}

/** Leaves out the number of snapshots, which already rises when one starts. */
const savedAt = ({ snapshot }: Replication): string | undefined => snapshot?.split(' ')[0];
