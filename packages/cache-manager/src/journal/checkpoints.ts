/** A master's position in its replication history. */
export interface Position {
  readonly id: string;
  readonly offset: number;
  /** The history that the master had before its promotion or restart, and how much of it. */
  readonly previous: { readonly id: string; readonly offset: number };
}

/** At this position, the master had run the store's deletes up to the number `deletes`. */
export interface Checkpoint {
  readonly position: Position;
  readonly deletes: number;
  readonly at: number;
}

/** Parses the reply to `INFO replication`. Returns `undefined` if it has no replication ID. */
export function parsePosition(info: string): Position | 'replica' | undefined {
  const field = (name: string): string => new RegExp(`^${name}:(\\S+)`, 'm').exec(info)?.[1] ?? '';
  const id = field('master_replid');
  if (id === '') return undefined;
  if (field('role') !== 'master') return 'replica';
  // `second_repl_offset` is the first byte that is not part of the previous history.
  const previous = { id: field('master_replid2'), offset: Number(field('second_repl_offset')) - 1 };
  return { id, offset: Number(field('master_repl_offset')), previous };
}

/** The number of the last delete that a master at `position` provably has. `checkpoints` are in order, oldest first. */
export function provenDeletes(checkpoints: readonly Checkpoint[], { id, previous }: Position): number {
  // Every promotion and restart changes the ID, so the client has only reconnected. The oldest checkpoint decides,
  // because a poll can reach a restarted master before the store learns of the restart.
  if (checkpoints[0]?.position.id === id) return Infinity;
  const reached = checkpoints.findLast(
    ({ position }) => position.id === previous.id && position.offset <= previous.offset,
  );
  return reached?.deletes ?? 0;
}
