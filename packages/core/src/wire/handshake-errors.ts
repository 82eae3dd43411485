import { SwitchmasterError, toSentence } from '../errors.ts';
import { originOf, urlOrigin } from '../auth/client-credentials.ts';
import { authErrorCodes, commandName, isAuthError, type Command } from './command.ts';
import { describeEndpoint, type Endpoint } from './dial.ts';
import type { Query, Restriction } from '../auth/permissions.ts';
import { warn } from '../process-warning.ts';
import { ReplyError } from './resp/reply.ts';

const warnedKinds = new Set<Endpoint['kind']>();

/** Warns once per process for sentinels, and once for nodes. */
export function warnPasswordUnused(endpoint: Endpoint): void {
  if (warnedKinds.has(endpoint.kind)) return;
  warnedKinds.add(endpoint.kind);
  const message = `${describeEndpoint(endpoint)} does not require a password, so the configured one is not used`;
  warn('SWITCHMASTER_PASSWORD_UNASKED', toSentence(message));
}

/**
 * The error for an error reply during connection setup. Unless it is about credentials or permissions, it is
 * transient, like `ERR max number of clients reached`. `serverText` is the reply with secrets removed.
 */
export function handshakeError(
  endpoint: Endpoint,
  reply: ReplyError,
  command: Command,
  serverText: string,
  hasPassword: boolean,
): SwitchmasterError {
  const error: unknown = reply;
  if (isAuthError(error)) return authError(endpoint, error, command, serverText, hasPassword);
  const code = endpoint.kind === 'sentinel' ? 'SENTINELS_UNREACHABLE' : 'MASTER_UNREACHABLE';
  const message = `${describeEndpoint(endpoint)} rejected the connection: ${serverText}`;
  return new SwitchmasterError(code, toSentence(message));
}

/** The `AUTH_REFUSED` error for wrong credentials or a missing ACL permission. */
export function authError(
  endpoint: Endpoint,
  reply: ReplyError,
  command: Command,
  serverText?: string,
  hasPassword = true,
): SwitchmasterError {
  const problem =
    reply.code === 'NOPERM'
      ? `denied ${commandName(command)}: NOPERM. ${grantHint(command, aclRuleFor(command, reply))}`
      : `rejected the connection: ${authErrorCodes.has(reply.code) ? reply.code : 'ERR'}. ${credentialsHint(endpoint, reply.code === 'NOAUTH' && !hasPassword)}`;
  const options = serverText ? { cause: new ReplyError(serverText) } : undefined;
  return new SwitchmasterError(
    'AUTH_REFUSED',
    toSentence(`${describeEndpoint(endpoint)} ${problem}`),
    options,
  );
}

/** Describes a query whose commands the server all denies or does not support. */
export function restriction(endpoint: Endpoint, query: Query, reply: ReplyError): Restriction {
  const [preferred] = query.variants;
  const command = commandName(preferred);
  const right = reply.code === 'NOPERM' ? aclRuleFor(preferred, reply) : undefined;
  const problem = toSentence(
    `${describeEndpoint(endpoint)} ${right ? 'denied' : 'does not support'} ${command}: ${query.degradation}`,
  );
  return {
    server: endpoint.kind,
    command,
    right,
    message: right ? `${problem} ${grantHint(preferred, right)}` : problem,
  };
}

function credentialsHint({ kind, credentials }: Endpoint, isMissing: boolean): string {
  const origin = originOf(credentials);
  const ownOptions = `\`${kind}.username\` and \`${kind}.password\``;
  const alternative = origin === urlOrigin ? `, or ${ownOptions}` : '';
  if (isMissing && origin) return `Check ${origin}${alternative}: no password is set.`;
  // A sentinel that rejects the URL's credentials needs its own.
  return `Check ${!origin || (kind === 'sentinel' && origin === urlOrigin) ? ownOptions : origin}.`;
}

function grantHint(command: Command, rule: string): string {
  const channels = channelRuleFor(command);
  const hint = `Grant \`${rule}\` to the ACL user.`;
  // A server checks the channels only once it allows the command.
  return channels && channels !== rule
    ? `${hint} Unless it has all channels, grant \`${channels}\` too.`
    : hint;
}

function aclRuleFor(command: Command, reply: ReplyError): string {
  const channels = /channel/i.test(reply.message) ? channelRuleFor(command) : undefined;
  return channels ?? `+${commandName(command).toLowerCase().replace(' ', '|')}`;
}

function channelRuleFor([name, channel]: Command): string | undefined {
  if (name === 'PUBLISH') return `&${channel}`;
  return name === 'SUBSCRIBE' ? '&+* &-*' : undefined;
}
