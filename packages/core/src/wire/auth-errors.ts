import { SwitchmasterError } from '../errors.ts';
import type { Query, Restriction } from './permissions.ts';
import { DynamicCredentials } from './credentials.ts';
import { commandName, isAuthError, authErrorCodes, type Command } from './command.ts';
import { describeEndpoint, type Endpoint } from './dial.ts';
import { ReplyError } from './resp/reply.ts';

export { isAuthError as isRefusal, type Command } from './command.ts';

const warnedKinds = new Set<Endpoint['kind']>();

/** Reports a refusal once for all sentinels, and once for all nodes. */
export function warnPasswordUnused(endpoint: Endpoint): void {
  const { kind } = endpoint;
  if (warnedKinds.has(kind)) return;
  warnedKinds.add(kind);
  const message = `${describeEndpoint(endpoint)} asks for no password: the one that was given for it is not used until it does`;
  process.emitWarning(message, { type: 'SwitchmasterWarning', code: 'SWITCHMASTER_PASSWORD_UNASKED' });
}

/**
 * The error for an error reply to `AUTH` or `HELLO`. It may be temporary, such as `-ERR max number of clients reached`.
 */
export function handshakeError(
  endpoint: Endpoint,
  reply: ReplyError,
  command: Command,
  serverText: string,
): SwitchmasterError {
  const refusal: unknown = reply;
  if (isAuthError(refusal)) return authError(endpoint, refusal, command, serverText);
  const code = endpoint.kind === 'sentinel' ? 'SENTINELS_UNREACHABLE' : 'MASTER_UNREACHABLE';
  return new SwitchmasterError(code, `${describeEndpoint(endpoint)} let us not in: ${serverText}`);
}

/** The error for refused credentials. Its cause is the server's reply (`said`), which has no secret. */
export function authError(
  endpoint: Endpoint,
  reply: ReplyError,
  command: Command,
  serverText?: string,
): SwitchmasterError {
  const hint =
    reply.code === 'NOPERM'
      ? permissionHint(endpoint, reply, command)
      : credentialsHint(endpoint) + portHint(endpoint);
  const code = authErrorCodes.has(reply.code) ? reply.code : 'ERR';
  const message = `${describeEndpoint(endpoint)} refused us with ${code}: ${hint}`;
  return new SwitchmasterError(
    'AUTH_REFUSED',
    message,
    serverText ? { cause: new ReplyError(serverText) } : undefined,
  );
}

function credentialsHint({ kind, credentials }: Endpoint): string {
  if (credentials instanceof DynamicCredentials) return `check what \`${kind}.credentials()\` gives`;
  if (credentials.isShared && kind === 'node') return 'check the username and password in the URL';
  return `check \`${kind}.username\` and \`${kind}.password\``;
}

/** The server may be a Redis node: one that asks for a password does not say that it is no sentinel. */
function portHint({ kind, address: { port } }: Endpoint): string {
  return kind === 'sentinel' && port === 6379
    ? ', or the port: 6379 is that of Redis nodes, and 26379 that of sentinels'
    : '';
}

function permissionHint(endpoint: Endpoint, reply: ReplyError, command: Command): string {
  const user = userOf(endpoint);
  const rules = aclRuleFor(command, reply).replaceAll(' ', '` and `');
  if (isAboutChannels(reply)) return `${user} may not read the channels of events; it needs \`${rules}\``;
  return `${user} may not run ${commandName(command)}; it needs \`${rules}\``;
}

function userOf({ kind, credentials }: Endpoint): string {
  return `the user of \`${kind}.${credentials instanceof DynamicCredentials ? 'credentials' : 'username'}\``;
}

function isAboutChannels({ message }: ReplyError): boolean {
  return /channel/i.test(message);
}

/** The rule of an ACL that allows a command. */
function aclRuleFor(command: Command, reply: ReplyError): string {
  return isAboutChannels(reply) ? '&+* &-*' : `+${commandName(command).toLowerCase().replace(' ', '|')}`;
}

/** The message about a question that a server does not answer. */
export function restriction(endpoint: Endpoint, query: Query, reply: ReplyError): Restriction {
  const [best] = query.variants;
  const command = commandName(best);
  const right = reply.code === 'NOPERM' ? aclRuleFor(best, reply) : undefined;
  const hint = right ? `; ${userOf(endpoint)} needs \`${right}\`` : '';
  const message = `${describeEndpoint(endpoint)} does not answer ${command}: ${query.degradation}${hint}`;
  return { server: endpoint.kind, command, right, message };
}
