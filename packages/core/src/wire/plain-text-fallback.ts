import { addressKey } from '../address.ts';
import { isSwitchmasterError, toSentence } from '../errors.ts';
import { warn } from '../process-warning.ts';
import type { Command } from './command.ts';
import { describeEndpoint, type Endpoint, type PlainTextFallback } from './dial.ts';
import { ReplyError, type Reply } from './resp/reply.ts';

interface ProbedConnection {
  requestAll(commands: readonly Command[]): Promise<Reply[]>;
  readonly login: { rejectionError(reply: ReplyError, command: Command): Error };
  destroy(): void;
}

/**
 * Connects to a node whose TLS is only implied by a `rediss+sentinel:` URL. It gets TLS, unless it answers a `PING` in
 * plain text on the connection that will carry the password. Once any node has used TLS, none is probed again, so that a
 * failover cannot turn TLS off.
 *
 * TLS is tried second because Redis does not reply to a handshake on a plain port, which would cost a timeout.
 */
export async function connectWithFallback<Connection extends ProbedConnection>(
  endpoint: Endpoint,
  connect: (endpoint: Endpoint) => Promise<Connection>,
): Promise<Connection> {
  const { plainText } = endpoint;
  if (!plainText) return await connect(endpoint);
  const { usesTls, isExpected } = plainText;
  const key = addressKey(endpoint.address);
  if (mayFallBack(plainText)) {
    const plain = await connect({ ...endpoint, tls: undefined });
    if ((await answersPing(plain, endpoint)) && mayFallBack(plainText)) {
      usesTls.set(key, false);
      if (!isExpected) warnOnce(endpoint);
      return plain;
    }
    plain.destroy();
  }
  const secure = await connect(endpoint);
  usesTls.set(key, true);
  return secure;
}

function mayFallBack({ usesTls }: PlainTextFallback): boolean {
  return ![...usesTls.values()].includes(true);
}

/** Whether nodes have fallen back to plain text, and none has used TLS. */
export function usesOnlyPlainText(plainText: PlainTextFallback): boolean {
  return plainText.usesTls.size > 0 && mayFallBack(plainText);
}

/** Whether the last connection to this node fell back to plain text, and the next one still may. */
export function hasFallenBack({ plainText, address }: Endpoint): boolean {
  return plainText?.usesTls.get(addressKey(address)) === false && mayFallBack(plainText);
}

async function answersPing(connection: ProbedConnection, endpoint: Endpoint): Promise<boolean> {
  const [reply] = await connection.requestAll([['PING']]).catch((error: unknown) => {
    // For a node without TLS that hangs, a handshake would only cost a second timeout.
    if (hasFallenBack(endpoint) && isSwitchmasterError(error) && error.code === 'TIMED_OUT') throw error;
    return [];
  });
  if (!(reply instanceof ReplyError)) return reply !== undefined;
  // Some servers report in plain text that the port requires TLS.
  if (/\b(TLS|SSL)\b/i.test(reply.message)) return false;
  // The server closes the connection after these replies, so a later command would not show the reason.
  if (!/^(DENIED|ERR max number of clients)/.test(reply.message)) return true;
  connection.destroy();
  throw connection.login.rejectionError(reply, ['PING']);
}

let hasWarned = false;

function warnOnce(endpoint: Endpoint): void {
  if (hasWarned) return;
  hasWarned = true;
  const problem = `${describeEndpoint(endpoint)} does not use TLS, although the URL's scheme asks for it, so its password and data are not encrypted`;
  const fix = 'To require TLS, set `node.tls`. To accept this, set it to false.';
  warn('SWITCHMASTER_NODE_WITHOUT_TLS', `${toSentence(problem)} ${fix}`);
}
