import { isDeepStrictEqual } from 'node:util';
import { argsOf, createRequest, type Request } from '../protocol/request.ts';

/** What the client has sent since `MULTI`. */
export interface Transaction {
  readonly last: Entry | undefined;
  readonly bytes: number;
  /** The kinds of commands for which the reply to `EXEC` needs more than forwarding. */
  readonly hasSettings: boolean;
  readonly hasScans: boolean;
  readonly hasScripts: boolean;
  readonly hasOnlyScripts: boolean;
}

interface Entry {
  readonly request: Request;
  /** `false` if the server answered with an error. */
  readonly isQueued: boolean;
  readonly previous: Entry | undefined;
}

/** A deliberately invalid command (`GET` without a key). Queuing it makes the server abort the transaction at `EXEC`. */
export const invalidCommand: Request = createRequest(['GET']);

export const emptyTransaction: Transaction = {
  last: undefined,
  bytes: 0,
  hasSettings: false,
  hasScans: false,
  hasScripts: false,
  hasOnlyScripts: false,
};

export function withCommand(transaction: Transaction, request: Request, isQueued: boolean): Transaction {
  const { last, bytes, hasSettings, hasScans, hasScripts, hasOnlyScripts } = transaction;
  // The server keeps nothing of a refused command, so the same one again changes nothing.
  if (!isQueued && last?.isQueued === false && isDeepStrictEqual(argsOf(last.request), argsOf(request)))
    return transaction;
  const { kind } = request.command;
  return {
    last: { request, isQueued, previous: last },
    bytes: bytes + request.size,
    hasSettings: hasSettings || kind === 'setting' || kind === 'client',
    hasScans: hasScans || kind === 'scan',
    hasScripts: hasScripts || kind === 'script',
    hasOnlyScripts: kind === 'script' && (hasOnlyScripts || !last),
  };
}

/** The commands that bring another connection into the same state, after `MULTI`. */
export function sentCommands(transaction: Transaction | undefined): Request[] {
  return entriesOf(transaction).map(({ request }) => request);
}

/** The commands that have an element in the reply to `EXEC`. */
export function queuedCommands(transaction: Transaction | undefined): Request[] {
  return entriesOf(transaction).flatMap(({ request, isQueued }) => (isQueued ? [request] : []));
}

function entriesOf(transaction: Transaction | undefined): Entry[] {
  const entries: Entry[] = [];
  for (let entry = transaction?.last; entry; entry = entry.previous) entries.push(entry);
  return entries.toReversed();
}
