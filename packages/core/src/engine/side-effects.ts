import { isServerControl } from '../commands/server-controls.ts';
import { errorOf, type Exchange } from './exchange.ts';
import { elementErrors } from './protocol/elements.ts';
import { subcommandOf, type Request } from './protocol/request.ts';

export function controlsServer(request: Request): boolean {
  const { kind, name } = request.command;
  return isServerControl(name, kind === 'client' ? subcommandOf(request) : '');
}

/** Whether the command has, or without a reply may have, an effect that must not be repeated. */
export function hasSideEffect(exchange: Exchange): boolean {
  const { sent, reply } = exchange;
  const { kind, effect, isBlocking } = sent.command;
  if (isQueued(exchange)) return false;
  if (kind === 'client' ? !controlsServer(sent) : effect !== 'write' && effect !== 'other') return false;
  const error = errorOf(exchange);
  // A script, a function or a module command may have written before it failed.
  if (error !== undefined)
    return (
      kind !== 'exec' && isOpaque(exchange) && !/^(?:NOSCRIPT|NOAUTH|BUSY|ERR unknown command) /.test(error)
    );
  return reply?.header.type !== 'null' || !(isBlocking || kind === 'exec');
}

/** Whether only the server knows what the command does. */
export function isOpaque({ sent: { command } }: Exchange): boolean {
  return (
    command.kind === 'script' ||
    command.kind === 'exec' ||
    command.name === 'fcall' ||
    command.name.includes('.') ||
    !command.isKnown
  );
}

export function mayHaveWritten(exchange: Exchange): boolean {
  return exchange.sent.command.effect === 'write' && hasSideEffect(exchange);
}

/** Whether the reply depends on the server's data. That includes the error of a write, such as `WRONGTYPE`. */
export function dependsOnData({ sent: { command }, session }: Exchange): boolean {
  if (session.transaction) return command.kind === 'exec' && command.effect === 'write';
  return command.effect === 'write' || command.readsData;
}

/** Whether an earlier attempt has run on the former master, so that it takes effect if the promotion is undone. */
export function repeatsLateWrite(exchange: Exchange): boolean {
  return exchange.request.retry?.absentOn !== undefined && !isQueued(exchange);
}

function isQueued({ sent, session }: Exchange): boolean {
  return session.transaction !== undefined && sent.command.kind !== 'exec';
}

/** Whether the reply tells the client that a write has succeeded. */
export function acknowledgesWrite(exchange: Exchange): boolean {
  const isReply = exchange.reply !== undefined && errorOf(exchange) === undefined;
  return isReply && mayHaveWritten(exchange) && !hasOnlyErrors(exchange);
}

/** A transaction succeeds even if the server refuses each of its scripts. */
function hasOnlyErrors({ sent, reply }: Exchange): boolean {
  if (sent.command.kind !== 'exec' || !reply?.isComplete || reply.isStreaming) return false;
  const errors = elementErrors(reply.toBuffer());
  return errors.length > 0 && errors.every(Boolean);
}
