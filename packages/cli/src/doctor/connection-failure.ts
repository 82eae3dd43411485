import { formatAddress, isSwitchmasterError, ReplyError, type ServerKind } from '@switchmaster/core';
import { describeAuthCode } from '../auth-codes.ts';
import type { NodeSnapshot, ConnectionFailure } from './snapshot.ts';

/** Classifies an error from connecting to a server or querying it. */
export function toConnectionFailure(error: unknown): ConnectionFailure {
  const message = error instanceof Error ? error.message : String(error);
  // The finding has its own address and hint.
  const short = message.replace(/^.* rejected the connection: (\w+)\. Check .*$/s, (_, code: string) =>
    describeAuthCode(code),
  );
  return { reason: classify(error, message), message: short };
}

/** Why the master cannot be queried and what to check, or `undefined` if it can. */
export function describeMasterFailure({ address, failure }: NodeSnapshot): string | undefined {
  if (!failure) return undefined;
  const hint = failure.reason === 'refused' ? `. ${credentialsHint('node')}` : '';
  return `the master ${formatAddress(address)} cannot be queried: ${failure.message.replace(/\.$/, '')}${hint}`;
}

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
