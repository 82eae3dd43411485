import { isDenied } from './sending/batch.ts';

/** A `WAIT` that the engine has sent to confirm the client's writes. */
export interface SentWait {
  readonly replicas: number;
  /** Whether a no-op before it is `SPUBLISH`, for which `PUBLISH` is the fallback. */
  readonly isSharded: boolean;
  readonly isHandover: boolean;
}

type DeniedCommand = 'spublish' | 'wait';

/**
 * - `confirmed`: enough replicas have every write before the `WAIT`.
 * - `unconfirmed`: too few have them so far.
 * - `failed`: an error reply, which proves nothing.
 * - `denied`: nothing is confirmed, and the connection must do without these commands.
 */
export type WaitResult =
  | { readonly kind: 'confirmed' | 'unconfirmed' | 'failed' }
  | { readonly kind: 'denied'; readonly commands: readonly DeniedCommand[] };

/** Interprets the raw replies to a `WAIT`, and to the no-op before it if there was one. */
export function waitResultOf(sent: SentWait, noOpReply: string | undefined, waitReply: string): WaitResult {
  const isNoOpDenied = noOpReply !== undefined && isDenied(noOpReply);
  const commands: DeniedCommand[] = [];
  if (isNoOpDenied && sent.isSharded) commands.push('spublish');
  if (isDenied(waitReply)) commands.push('wait');
  if (commands.length > 0) return { kind: 'denied', commands };
  if (isError(waitReply)) return { kind: 'failed' };
  // A handover has no time limit, so a missing permission must not hold a reply back until it ends.
  const isNoOpOptional = sent.isHandover && isNoOpDenied;
  if (isError(noOpReply) && !isNoOpOptional) return { kind: 'failed' };
  return { kind: Number(waitReply.slice(1)) >= sent.replicas ? 'confirmed' : 'unconfirmed' };
}

function isError(reply: string | undefined): boolean {
  return reply?.startsWith('-') === true;
}
