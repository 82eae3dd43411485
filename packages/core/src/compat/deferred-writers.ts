import { sharedLag, sharedPause, type DeferredWriter } from '../event-loop/shared-lag.ts';

/** Pauses `writer` after each event-loop stall, until the returned function is called. */
export function registerDeferredWriter(writer: DeferredWriter): () => void {
  sharedLag.lateWriters.add(writer);
  sharedPause.end?.();
  return () => void sharedLag.lateWriters.delete(writer);
}

/** Called at each sample of the event loop, because older copies of this package register their writers directly. */
export function checkDeferredWriters(
  mustWait: (hasWaited: boolean) => boolean,
  afterNextPoll: (run: () => void) => void,
): void {
  const { late, lateWriters } = sharedLag;
  if (late === 'wait') return;
  const paused = lateWriters.size > 0 && mustWait(late === 'excused') ? [...lateWriters] : [];
  sharedLag.late = paused.length > 0 ? 'wait' : 'write';
  if (paused.length === 0) return;
  for (const writer of paused) writer.pause();
  afterNextPoll(() => {
    sharedLag.late = 'excused';
    for (const writer of paused) writer.resume();
  });
}
