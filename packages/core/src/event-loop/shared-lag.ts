import { performance } from 'node:perf_hooks';
import { shared } from '../cross-copy.ts';
import type { PollMark } from './poll-clock.ts';

/**
 * A client that writes at the end of an event-loop iteration, and so cannot check the lag itself. Only the deprecated API and
 * older copies of this package register one.
 */
export interface DeferredWriter {
  /** Write nothing until `resume()`: sentinel events may be unread. */
  pause(): void;
  /** The events have been read. */
  resume(): void;
}

/** Released copies of this package share this object, so its field names cannot change. Times are `performance.now()`. */
interface SharedLag {
  /** How many resolvers exist, in all copies. */
  watchers: number;
  /** Whether a copy keeps the other fields up to date. */
  isWatching: boolean;
  /** The poll clock of that copy. Only older copies read these two. */
  beforeRead: PollMark;
  readUntil: PollMark;
  /** A promotion is expected until this time. */
  alertUntil: number;
  readonly lateWriters: Set<DeferredWriter>;
  /** The state of the deferred writers. `excused` means that they have already waited for one poll, and may write next. */
  late: 'write' | 'wait' | 'excused';
}

export const sharedLag: SharedLag = shared('news', (): SharedLag => {
  const start = { at: performance.now(), idleMs: 0 };
  return {
    lateWriters: new Set(),
    watchers: 0,
    isWatching: false,
    beforeRead: start,
    readUntil: start,
    alertUntil: -Infinity,
    late: 'write',
  };
});

/** `end` is set while the copy that keeps {@link sharedLag} up to date has paused. */
export const sharedPause: { end: (() => void) | undefined } = shared('rest', () => ({ end: undefined }));

export function publishPoll({ at, idleMs }: PollMark): void {
  sharedLag.beforeRead = sharedLag.readUntil = { at: at - performance.timeOrigin, idleMs };
}
