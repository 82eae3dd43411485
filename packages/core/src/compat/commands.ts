/* oxlint-disable typescript/no-deprecated -- Implements a deprecated export. */
import { commandInfo } from '../commands/table.ts';

/**
 * Whether a command may change data. An unknown command, such as one of a module, counts as a write.
 *
 * @deprecated Use `createFailoverStream()`, which classifies commands itself.
 */
export function isWrite(name: string): boolean {
  return commandInfo(name).effect === 'write';
}

/**
 * Whether a replica may answer a command.
 *
 * @deprecated Use `createFailoverStream()`, which classifies commands itself.
 */
export function isRead(name: string): boolean {
  return commandInfo(name).effect === 'read';
}

/**
 * Whether a RESP-encoded command may block, like `BLPOP` or `WAIT`. Its latency says nothing about the server.
 *
 * @deprecated Use `createFailoverStream()`, which classifies commands itself.
 */
export function waitsByIntent(command: string): boolean {
  const name = /^\*\d+\r\n\$\d+\r\n(\w{1,32})\r\n/.exec(command)?.[1];
  return name !== undefined && commandInfo(name).isBlocking;
}

/** Whether the last command of a RESP-encoded pipeline may block. */
export function endsInBlockingCommand(pipeline: string): boolean {
  return waitsByIntent(pipeline.slice(pipeline.lastIndexOf('\r\n*') + 2));
}
