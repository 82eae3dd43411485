import { shared } from '../cross-copy.ts';
import { isInDoubt, isSwitchmasterError, messageOf } from '../errors.ts';
import type { Resolver } from './types.ts';

/** The errors of commands that `@switchmaster/telemetry` counts and the NestJS module logs. */
export const rejectionCodes = ['IN_DOUBT', 'NOREPLICAS', 'HOLD_LIMIT'] as const;

export type RejectionCode = (typeof rejectionCodes)[number];

type Listener = (code: RejectionCode, error: unknown) => void;

const listeners = shared('rejection-listeners', () => new WeakMap<Resolver, Set<Listener>>());

/** Listens for the rejected commands of a resolver's clients. Returns a function that removes the listener. */
export function onRejection(resolver: Resolver, listener: Listener): () => void {
  const all = listeners.getOrInsert(resolver, new Set()).add(listener);
  return () => void all.delete(listener);
}

/** A client calls this with the error of a command. Returns whether it is one that is counted. */
export function reportRejection(resolver: Resolver | undefined, error: unknown): boolean {
  const code = rejectionCodeOf(error);
  if (code && resolver) for (const listener of listeners.get(resolver) ?? []) listener(code, error);
  return code !== undefined;
}

function rejectionCodeOf(error: unknown): RejectionCode | undefined {
  if (isInDoubt(error)) return 'IN_DOUBT';
  if (isSwitchmasterError(error) && error.code === 'HOLD_LIMIT') return error.code;
  return error instanceof Error && /\bNOREPLICAS\b/.test(messageOf(error)) ? 'NOREPLICAS' : undefined;
}
