import { immediate } from '../clock.ts';
import { isDrained } from '../engine/connection.ts';
import { receivesPushes } from '../engine/session/session.ts';
import type { Engine } from '../engine/state.ts';
import { Queue } from '../queue.ts';

/*
 * Moving thousands of idle streams at once would block the event loop while the active ones wait for the new master. So
 * they move a few at a time. An engine gets a postponed move before any other event, and therefore sends nothing to the
 * old master.
 */

const movesPerIteration = 16;

const waiting = new Queue<() => void>();

/** Whether the stream is held, and its client expects nothing from a server. */
export function mayPostponeMove({ state, requests, session }: Engine): boolean {
  return (
    state.kind === 'held' && isDrained(state.connection) && requests.bytes === 0 && !receivesPushes(session)
  );
}

/** Calls `move` in a later iteration of the event loop. */
export function postpone(move: () => void): void {
  waiting.push(move);
  if (waiting.length === 1) immediate(moveSome);
}

function moveSome(): void {
  const moves = Array.from({ length: movesPerIteration }, () => waiting.shift());
  if (waiting.length > 0) immediate(moveSome);
  for (const move of moves) move?.();
}
