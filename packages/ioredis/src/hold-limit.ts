import type { FailoverStream } from '@switchmaster/core';
import {
  clientLeases,
  commandInfo,
  heldBytesOf,
  holdLimitError,
  isDroppedOnTimeout,
  releaseHeldBytes,
  reserveHeldBytes,
} from '@switchmaster/core/internal';
import type { Client, Command } from './internals.ts';
import { wasIssuedBefore } from './reconnect/rewrite.ts';
import { hasTransaction, onSettled } from './reconnect/transactions.ts';
import { reportOnce } from './rejections.ts';

/** The error for the remaining commands of each pipeline whose first command was refused. */
const refusedPipelines = new WeakMap<object, Error>();

/** Whether a new command would wait because of a hold: in the stream, or in the offline queue. */
export function isHeld({ status, stream, options }: Client): boolean {
  if (status === 'ready') return (stream as Partial<FailoverStream>).isHeld === true;
  // The commands of a handshake are not queued.
  return status !== 'connect' && clientLeases.get(options)?.current?.topology.phase === 'holding';
}

/** Reserves memory for a held command until it settles, or else rejects it. Returns whether it may be queued. */
export function admit(client: Client, command: Command, pipeline: object | undefined): boolean {
  if (wasIssuedBefore(command)) return true;
  const earlierError = pipeline && refusedPipelines.get(pipeline);
  if (!earlierError && (reserve(command) || !mayRefuse(client, command, pipeline))) return true;
  const error = earlierError ?? holdLimitError();
  if (pipeline) refusedPipelines.set(pipeline, error);
  reportOnce(client.options, command, error);
  command.reject(error);
  return false;
}

function reserve(command: Command): boolean {
  let bytes = heldBytesOf(command.args);
  if (!reserveHeldBytes(bytes)) return false;
  onSettled(command, () => {
    releaseHeldBytes(bytes);
    // A command that has timed out can be settled again by its reply.
    bytes = 0;
  });
  return true;
}

/** Nothing that has begun is left incomplete: neither a pipeline, nor a transaction after `WATCH` or `MULTI`. */
function mayRefuse(client: Client, command: Command, pipeline: object | undefined): boolean {
  if (hasTransaction(client)) return false;
  return pipeline ? command.pipelineIndex === 0 : isDroppedOnTimeout(commandInfo(command.name).kind);
}
