import { formatAddress, isSwitchmasterError, type SwitchmasterError } from '@switchmaster/core';
import { ReplyError, type ServerKind } from '@switchmaster/core/internal/cli';
import { describeAuthCode } from '../terminal/auth-codes.ts';
import { withoutPeriod } from '../terminal/format.ts';
import type { NodeSnapshot, ConnectionFailure } from './snapshot.ts';

/** Classifies an error from connecting to a server or querying it. */
export function toConnectionFailure(error: unknown): ConnectionFailure {
  const message = error instanceof Error ? error.message : String(error);
  const reason = classify(error, message);
  if (!isSwitchmasterError(error)) return { reason, message };
  const detail = detailOf(error);
  return { reason, message: describeRejectedLogin(error) ?? message, ...(detail && { detail }) };
}

/** Only the cause, because the doctor's finding adds the server's address and a hint. A denied command keeps its message. */
function describeRejectedLogin({ code, cause }: SwitchmasterError): string | undefined {
  const isRejected = code === 'AUTH_REFUSED' && cause instanceof ReplyError && cause.code !== 'NOPERM';
  return isRejected ? describeAuthCode(cause.code) : undefined;
}

function detailOf({ reason, cause }: SwitchmasterError): ConnectionFailure['detail'] {
  // A host name with several addresses fails with an error for each.
  const causes = (cause instanceof AggregateError ? cause.errors : [cause ?? {}]) as NodeJS.ErrnoException[];
  // The server's alert `CERTIFICATE_EXPIRED` is about the client's certificate.
  if (causes.some(({ code }) => code === 'CERT_HAS_EXPIRED')) return 'expired';
  // Without a system call, the code comes from a DNS lookup or from TLS, and says nothing about the port.
  const isRefused = causes.some(({ code, syscall }) => syscall && closedPortCodes.has(code));
  return reason === 'disconnected' || isRefused ? 'closed' : undefined;
}

const closedPortCodes: ReadonlySet<unknown> = new Set(['ECONNREFUSED', 'ECONNRESET', 'EPIPE']);

/** Says why the master cannot be queried and what to check. Returns `undefined` if the master can be queried. */
export function describeMasterFailure({ address, failure }: NodeSnapshot): string | undefined {
  if (!failure) return undefined;
  const hint = failure.reason === 'refused' ? `. ${credentialsHint('node')}` : '';
  return `the master ${formatAddress(address)} cannot be queried: ${withoutPeriod(failure.message)}${hint}`;
}

/**
 * The reasons appear in the `--json` output, so their names are fixed:
 *
 * - `protected`: protected mode rejected the connection.
 * - `full`: the server has reached `maxclients`.
 * - `busy`: the server is running a script.
 * - `refused`: the server rejected the credentials or a command. This is not `ECONNREFUSED`.
 * - `silent`: connecting or a command timed out.
 * - `certificate`: the TLS certificate failed verification.
 * - `unreachable`: any other network error, including `ECONNREFUSED`.
 */
function classify(error: unknown, message: string): ConnectionFailure['reason'] {
  if (/\bDENIED\b/.test(message)) return 'protected';
  if (/max number of clients/i.test(message)) return 'full';
  if (error instanceof ReplyError && error.code === 'BUSY') return 'busy';
  if (error instanceof ReplyError) return 'refused';
  if (!isSwitchmasterError(error)) return 'unreachable';
  if (error.code === 'AUTH_REFUSED') return 'refused';
  if (error.code === 'TIMED_OUT') return 'silent';
  if (error.reason === 'certificate') return 'certificate';
  return 'unreachable';
}

/** The hint for an authentication error. */
export function credentialsHint(kind: ServerKind): string {
  const variable = `SWITCHMASTER_${kind.toUpperCase()}_PASSWORD`;
  return `Check --${kind}-username and the password (--${kind}-password-file or ${variable}).`;
}
