/** A master's position in its replication history. */
export interface Position {
  readonly id: string;
  readonly offset: number;
  /** The history that the master had before its promotion or restart, and how much of it. */
  readonly previous: { readonly id: string; readonly offset: number };
}

/** At this position, the master had run the store's changes up to the end of `period`. */
export interface Checkpoint {
  readonly position: Position;
  readonly period: number;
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

/**
 * How the master's replication history relates to that of the checkpoints:
 *
 * - `same`: the ID has not changed.
 * - `promoted`: the ID has changed, and the master knows how much of the previous history it has.
 * - `restarted`: the ID has changed, and the master does not know that.
 * - `unknown`: there is no checkpoint, or the master reports no ID.
 */
export type History = 'same' | 'promoted' | 'restarted' | 'unknown';

export interface Evidence {
  /** The last period that the master provably has. */
  readonly covered: number;
  readonly history: History;
}

/** What is known about a master at `position`. `checkpoints` are in order, oldest first. */
export function evidenceOf(checkpoints: readonly Checkpoint[], position: Position | undefined): Evidence {
  const [oldest] = checkpoints;
  if (!oldest || !position) return { covered: 0, history: 'unknown' };
  const { id, previous } = position;
  // Every promotion and restart changes the ID, so the client has only reconnected. The oldest checkpoint decides,
  // because a poll can reach a restarted master before the store learns of the restart.
  if (oldest.position.id === id) return { covered: Infinity, history: 'same' };
  const ofPrevious = checkpoints.filter((checkpoint) => checkpoint.position.id === previous.id);
  const reached = ofPrevious.findLast((checkpoint) => checkpoint.position.offset <= previous.offset);
  return { covered: reached?.period ?? 0, history: ofPrevious.length > 0 ? 'promoted' : 'restarted' };
}
