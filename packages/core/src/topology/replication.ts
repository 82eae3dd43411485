import type { NodeAddress } from '../address.ts';
import { parseInfo } from '../wire/resp/fields.ts';

/** A replication ID and offset. */
export interface History {
  readonly id: string;
  readonly offset: number;
}

/** The fields of a master's `INFO`. All are missing if the user may not run `INFO`. */
export interface Replication {
  readonly history?: History;
  /**
   * The number of changes since the last save. The offset alone does not indicate writes, because pings and
   * Sentinel's hello messages raise it too.
   */
  readonly changes?: number;
  /** The former master's replication ID, and this node's offset when it was promoted. */
  readonly before?: History;
  /** Whether `min-replicas-to-write` is set. */
  readonly wantsReplicas?: boolean;
}

/** The replication offsets that can prove a move lossless. */
export interface Offsets {
  /** The master's replication ID; `undefined` until a poll has included `INFO`. */
  readonly id?: string | undefined;
  /** The master's last offsets before the hold, and those during the hold. */
  readonly samples: readonly {
    readonly askedAt: number;
    readonly offset: number;
    readonly changes: number | undefined;
  }[];
  /** The candidate's last offset while it replicated from the master. */
  readonly candidate?: { readonly address: NodeAddress; readonly offset: number } | undefined;
}

/** The writes that only the old master has. */
export interface Loss {
  /** `undefined` if unknown. */
  readonly bytes: number | undefined;
  /** The old master was demoted, or has been down for a minute, so the result no longer changes. */
  readonly isFinal: boolean;
}

export function parseReplication(info: string): Replication {
  const fields = parseInfo(info);
  const historyOf = (id: string, offset: number): History | undefined =>
    offset >= 0 ? { id: fields.get(id) ?? '', offset } : undefined;
  const history = historyOf('master_replid', Number(fields.get('master_repl_offset') ?? NaN));
  // `second_repl_offset` is the offset of the first byte after the promotion.
  const before = historyOf('master_replid2', Number(fields.get('second_repl_offset') ?? NaN) - 1);
  const changes = Number(fields.get('rdb_changes_since_last_save') ?? NaN);
  return {
    ...(history && { history }),
    ...(changes >= 0 && { changes }),
    ...(before && { before }),
    wantsReplicas: fields.has('min_slaves_good_slaves'),
  };
}
