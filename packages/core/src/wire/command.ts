import { ReplyError } from './resp/reply.ts';

export type Command = readonly (string | number)[];

/** The codes of errors about credentials and rights. */
export const authErrorCodes: ReadonlySet<string> = new Set(['NOAUTH', 'WRONGPASS', 'NOPERM', 'DENIED']);

export function isAuthError(error: unknown): error is ReplyError {
  return error instanceof ReplyError && (authErrorCodes.has(error.code) || /\bauth\b/i.test(error.message));
}

/** Temporary errors. */
const transientErrorPattern =
  /^(LOADING|BUSY|MASTERDOWN|TRYAGAIN|CLUSTERDOWN|IDONTKNOW)\b|^ERR (max number|no such (master|primary))/i;

/** Whether a server does not know a command, or does not let us run it. Every service has its own words for that. */
export function isUnsupportedOrDenied(reply: unknown): reply is ReplyError {
  if (!(reply instanceof ReplyError) || transientErrorPattern.test(reply.message)) return false;
  // A server that does not know a command repeats its arguments, which may include those of AUTH.
  return reply.code === 'NOPERM' || /^ERR unknown/i.test(reply.message) || !isAuthError(reply);
}

/** The wording of servers before Redis 6, of later ones, and of sentinels before 5.0.1. */
const noPasswordPattern = /no password is set|without any password configured|^ERR unknown command .?auth/i;

/** Whether the server has no password, although one was sent. Such a server accepts commands from everybody. */
export function isNoPasswordSet(reply: ReplyError): boolean {
  return noPasswordPattern.test(reply.message);
}

/** Never more than a command's name, since arguments may be secrets. */
export function commandName([name, second]: Command): string {
  return name === 'SENTINEL' ? `${name} ${second}` : String(name);
}
