import type { Connection } from './client.ts';
import type { Command } from './request.ts';
import { isServerError } from './server-errors.ts';

export interface PipelineListener {
  /** One command has its reply, which can be an error reply. */
  progress(command: Command, reply: unknown): void;
  done(replies: unknown[]): void;
  /** Called instead of `done()`, for the first command that fails without a reply. */
  failed(error: unknown): void;
}

/**
 * Sends the commands, and reports their result before that of any later command. `Promise.all()` takes further
 * microtasks, in which a later write would succeed, and could then no longer be resent after these.
 */
export function sendPipeline(
  connection: Connection,
  commands: readonly Command[],
  listener: PipelineListener,
): void {
  // At its full length, because growing would copy it.
  const replies: unknown[] = commands.map(() => undefined);
  let missing = commands.length;
  let failures = 0;
  if (missing === 0) queueMicrotask(() => listener.done(replies));
  commands.forEach((command, at) => {
    const onReply = (reply: unknown): void => {
      replies[at] = reply;
      listener.progress(command, reply);
      if (--missing === 0) listener.done(replies);
    };
    connection.send(command).then(onReply, (error: unknown) => {
      if (isServerError(error)) onReply(error);
      else if (++failures === 1) listener.failed(error);
    });
  });
}
