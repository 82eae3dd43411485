import { ReplyError } from './resp/reply.ts';

export type Command = readonly (string | number)[];

/** Redis error codes for authentication and ACL failures. */
export const authErrorCodes: ReadonlySet<string> = new Set(['NOAUTH', 'WRONGPASS', 'NOPERM', 'DENIED']);

export function isAuthError(error: unknown): error is ReplyError {
  return error instanceof ReplyError && (authErrorCodes.has(error.code) || /\bauth\b/i.test(error.message));
}

const transientErrorPattern =
  /^(LOADING|BUSY|MASTERDOWN|TRYAGAIN|CLUSTERDOWN|IDONTKNOW)\b|^ERR (max number|no such (master|primary))/i;

/**
 * Whether the reply means that the command is unsupported or not permitted. Managed services word this in many ways.
 */
export function isUnsupportedOrDenied(reply: ReplyError): boolean {
  if (transientErrorPattern.test(reply.message)) return false;
  // An "unknown command" error echoes the arguments, so it can mention AUTH without being an auth error.
  return reply.code === 'NOPERM' || /^ERR unknown/i.test(reply.message) || !isAuthError(reply);
}

/** Matches, in order: servers before Redis 6, later servers, and sentinels before 5.0.1. */
const noPasswordPattern = /no password is set|without any password configured|^ERR unknown command .?auth/i;

/** Whether the server replied that it has no password configured. It then accepts commands without authentication. */
export function isNoPasswordSet(reply: ReplyError): boolean {
  return noPasswordPattern.test(reply.message);
}

/** The command's name without its arguments, which may be secrets. */
export function commandName([name, second]: Command): string {
  return name === 'SENTINEL' ? `${name} ${second}` : String(name);
}
