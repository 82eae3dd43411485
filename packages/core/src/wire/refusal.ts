import { SwitchmasterError } from '../errors.ts';
import type { Question, Restriction } from './access.ts';
import { AskedCredentials } from './credentials.ts';
import { commandName, isRefusal, refusals, type Command } from './command.ts';
import { nameOf, type Endpoint } from './dial.ts';
import { ReplyError } from './resp/reply.ts';

export { isRefusal, type Command } from './command.ts';

const told = new Set<Endpoint['kind']>();

/** Reports a refusal once for all sentinels, and once for all nodes. */
export function warnOfUnasked(endpoint: Endpoint): void {
  const { kind } = endpoint;
  if (told.has(kind)) return;
  told.add(kind);
  const message = `${nameOf(endpoint)} asks for no password: the one that was given for it is not used until it does`;
  process.emitWarning(message, { type: 'SwitchmasterWarning', code: 'SWITCHMASTER_PASSWORD_UNASKED' });
}

/**
 * The error for an error reply to `AUTH` or `HELLO`. It may be temporary, such as `-ERR max number of clients reached`.
 */
export function notLetIn(
  endpoint: Endpoint,
  reply: ReplyError,
  command: Command,
  said: string,
): SwitchmasterError {
  const refusal: unknown = reply;
  if (isRefusal(refusal)) return refused(endpoint, refusal, command, said);
  const code = endpoint.kind === 'sentinel' ? 'SENTINELS_UNREACHABLE' : 'MASTER_UNREACHABLE';
  return new SwitchmasterError(code, `${nameOf(endpoint)} let us not in: ${said}`);
}

/** The error for refused credentials. Its cause is the server's reply (`said`), which has no secret. */
export function refused(
  endpoint: Endpoint,
  reply: ReplyError,
  command: Command,
  said?: string,
): SwitchmasterError {
  const cure =
    reply.code === 'NOPERM'
      ? missingRight(endpoint, reply, command)
      : wrongCredentials(endpoint) + portHint(endpoint);
  const code = refusals.has(reply.code) ? reply.code : 'ERR';
  const message = `${nameOf(endpoint)} refused us with ${code}: ${cure}`;
  return new SwitchmasterError('AUTH_REFUSED', message, said ? { cause: new ReplyError(said) } : undefined);
}

function wrongCredentials({ kind, credentials }: Endpoint): string {
  if (credentials instanceof AskedCredentials) return `check what \`${kind}.credentials()\` gives`;
  if (credentials.isShared && kind === 'node') return 'check the username and password in the URL';
  return `check \`${kind}.username\` and \`${kind}.password\``;
}

/** The server may be a Redis node: one that asks for a password does not say that it is no sentinel. */
function portHint({ kind, address: { port } }: Endpoint): string {
  return kind === 'sentinel' && port === 6379
    ? ', or the port: 6379 is that of Redis nodes, and 26379 that of sentinels'
    : '';
}

function missingRight(endpoint: Endpoint, reply: ReplyError, command: Command): string {
  const user = userOf(endpoint);
  const rules = rightFor(command, reply).replaceAll(' ', '` and `');
  if (isAboutChannels(reply)) return `${user} may not read the channels of events; it needs \`${rules}\``;
  return `${user} may not run ${commandName(command)}; it needs \`${rules}\``;
}

function userOf({ kind, credentials }: Endpoint): string {
  return `the user of \`${kind}.${credentials instanceof AskedCredentials ? 'credentials' : 'username'}\``;
}

function isAboutChannels({ message }: ReplyError): boolean {
  return /channel/i.test(message);
}

/** The rule of an ACL that allows a command. */
function rightFor(command: Command, reply: ReplyError): string {
  return isAboutChannels(reply) ? '&+* &-*' : `+${commandName(command).toLowerCase().replace(' ', '|')}`;
}

/** The message about a question that a server does not answer. */
export function restriction(endpoint: Endpoint, question: Question, reply: ReplyError): Restriction {
  const [best] = question.wordings;
  const command = commandName(best);
  const right = reply.code === 'NOPERM' ? rightFor(best, reply) : undefined;
  const cure = right ? `; ${userOf(endpoint)} needs \`${right}\`` : '';
  const message = `${nameOf(endpoint)} does not answer ${command}: ${question.without}${cure}`;
  return { server: endpoint.kind, command, right, message };
}
