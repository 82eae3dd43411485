import { defaultDurableTimeoutMs, type ParsedDurable } from '../../options/client.ts';
import type { Connection } from '../connection.ts';
import { createRequest, type Request } from '../protocol/request.ts';
import { acceptsInternal, addInternal, beginBatch, writeBatch } from '../sending/batch.ts';
import { servingConnection, type Engine } from '../state.ts';
import type { Shortage } from './state.ts';

/*
 * `WAIT` blocks the connection even if nothing needs it any more, and its number of replicas cannot change. So if it could
 * block for long, a short one is sent, and repeated.
 */

/** It also slows down a caller that retries a refused write at once, as BullMQ's worker does. */
export const shortWaitMs = 100;

/** Before Redis 7.2, a repetition also waits for later writes of other clients. A lagging replica would never satisfy short ones. */
const maxRepetitionMs = defaultDurableTimeoutMs;

/** An idle client does not learn that the replicas were back, so a shortage that it has not seen for this long is over. */
const shortageExpiryMs = 60_000;

export type WaitOutcome =
  | { readonly kind: 'confirmed' }
  | { readonly kind: 'failed'; readonly error: string }
  | TimedOut;

export interface TimedOut {
  readonly kind: 'timed-out';
  readonly count: number;
  readonly wanted: number;
  readonly shortage: Shortage;
}

/** A `WAIT` and its repetitions. */
export interface RepeatedWait {
  readonly engine: Engine;
  readonly connection: Connection;
  readonly options: ParsedDurable;
  readonly onOutcome: (outcome: WaitOutcome) => void;
  waitedMs: number;
}

/** Returns a `WAIT`, and the function for its reply. */
export function nextWait(wait: RepeatedWait, maxMs: number): [Request, (text: string) => void] {
  const { engine, options } = wait;
  const wanted =
    options.replicas === 'all'
      ? Math.max(1, engine.facts.topology().promotableReplicas ?? 1)
      : options.replicas;
  const waitMs = Math.ceil(maxMs);
  const onReply = (text: string): void => {
    if (text.startsWith('-')) return wait.onOutcome({ kind: 'failed', error: text.slice(1).trim() });
    const count = Number(text.slice(1));
    wait.waitedMs += waitMs;
    if (count < wanted)
      return wait.onOutcome({
        kind: 'timed-out',
        count,
        wanted,
        shortage: recordShortage(wait, count, wanted),
      });
    engine.shortage = undefined;
    wait.onOutcome({ kind: 'confirmed' });
  };
  return [createRequest(['WAIT', `${wanted}`, `${waitMs}`]), onReply];
}

/** Whether the connection is still in use, and accepts a command of the engine. */
export function canRepeat({ engine, connection }: RepeatedWait): boolean {
  const isInUse = connection === servingConnection(engine) && connection.status === 'open';
  return isInUse && acceptsInternal({ session: connection.reader.predict() });
}

export function repeat(wait: RepeatedWait, shortage: Shortage, leftMs: number): void {
  const { engine, connection, options, waitedMs } = wait;
  // For a long time, no error will tell the application why its client has stopped.
  if (!shortage.hasWarned && Math.min(waitedMs, options.timeoutMs) > defaultDurableTimeoutMs) {
    shortage.hasWarned = true;
    engine.effects.push({ type: 'long-wait', reason: `${shortage.reason}. ${adviceFor(engine)}` });
  }
  const draft = beginBatch(engine, connection);
  addInternal(draft, ...nextWait(wait, Math.min(leftMs, maxRepetitionMs)));
  writeBatch(draft, 0);
}

export function adviceFor({ facts }: Engine): string {
  return facts.isAlone()
    ? "If this is a single server without replicas, set the resolver's option `singleNode`"
    : 'Check the replicas and the `durable` option';
}

function recordShortage(
  { engine, connection, waitedMs }: RepeatedWait,
  count: number,
  wanted: number,
): Shortage {
  const reason = `${count} of ${wanted} replicas confirm writes`;
  const since = engine.now - waitedMs;
  if (!engine.shortage || since - engine.shortage.lastAt > shortageExpiryMs) {
    const server = connection.peer?.server;
    engine.shortage = { server, since, lastAt: since, reason, rejectedAt: -Infinity, hasWarned: false };
  }
  return Object.assign(engine.shortage, { reason, lastAt: engine.now });
}
