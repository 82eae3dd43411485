import type { LaneName, LaneState } from '../page/messages.ts';

/** The part of a Redis client that a lane needs. A lane is one client under constant load. */
export interface WriteClient {
  /** Resolves when Redis has acknowledged the write. */
  set(key: string, value: string): Promise<unknown>;
  /** Closes the connection without waiting for replies. */
  close(): void;
}

export type OpenClient = () => Promise<WriteClient>;

/** The constant part of a lane's state. */
export interface LaneInfo extends Pick<LaneState, 'title' | 'description' | 'ours' | 'baselineFor'> {
  readonly name: LaneName;
}
