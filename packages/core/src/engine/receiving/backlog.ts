import type { Engine } from '../state.ts';

/*
 * A client decodes all that it gets before the application can release any of it. So replies that were held back are passed
 * on in parts, with an I/O poll between them, as if they came from a socket. That changes when a reply arrives, and
 * nothing else: each reply is checked as early as it would be without parts.
 */

/** Twice what Node.js reads from a socket in one poll, so that a backlog shrinks while further replies arrive. */
const defaultPartBytes = 4 * 1024 * 1024;

export function maxPartBytes({ options }: Engine): number {
  return options.partBytes ?? defaultPartBytes;
}

/** Call this if a further reply could follow a full part. */
export function endPart(engine: Engine): void {
  engine.lastPartAt = engine.facts.polledThrough();
  engine.effects.push({ type: 'poll' });
}

/** Whether a backlog waits for a poll. `wake` follows. */
export function awaitsNextPart(engine: Engine): boolean {
  if (engine.lastPartAt === undefined) return false;
  if (engine.facts.polledThrough() > engine.lastPartAt) engine.lastPartAt = undefined;
  else endPart(engine);
  return engine.lastPartAt !== undefined;
}
