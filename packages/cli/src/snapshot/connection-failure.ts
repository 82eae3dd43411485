import { formatAddress, isSwitchmasterError } from '@switchmaster/core';
import { ReplyError, type ServerKind } from '@switchmaster/core/internal/cli';
import { describeAuthCode } from '../terminal/auth-codes.ts';
import { withoutPeriod } from '../terminal/format.ts';
import type { NodeSnapshot, ConnectionFailure } from './snapshot.ts';

/** Classifies an error from connecting to a server or querying it. */
export function toConnectionFailure(error: unknown): ConnectionFailure {
  const message = error instanceof Error ? error.message : String(error);
  // Reduce an authentication error to its cause, because the doctor's finding adds the server's address and a hint.
  const shortMessage = message.replace(/^.* rejected the connection: (\w+)\. Check .*$/s, (_, code: string) =>
    describeAuthCode(code),
  );
  return { reason: classify(error, message), message: shortMessage };
}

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
  if (error.code === 'PROTOCOL_ERROR' && message.includes('certificate')) return 'certificate';
  return 'unreachable';
}

/** The hint for an authentication error. */
export function credentialsHint(kind: ServerKind): string {
  const variable = `SWITCHMASTER_${kind.toUpperCase()}_PASSWORD`;
  return `Check --${kind}-username and the password (--${kind}-password-file or ${variable}).`;
}
