import type { Connection } from '../connection.ts';
import { addDurableWaits } from '../durable/confirm-writes.ts';
import { refusalOf } from '../durable/refuse-writes.ts';
import type { Exchange, Offsets } from '../exchange.ts';
import { errorReply } from '../protocol/error-reply.ts';
import { argsOf, createRequest, type Request } from '../protocol/request.ts';
import { startsPassthrough } from '../session/session.ts';
import type { Engine } from '../state.ts';
import { acceptsInternal, addInternal, beginBatch, isDenied, writeBatch, type Draft } from './batch.ts';
import { lookUp } from './look-up.ts';
import { addOffsetQuery } from './offset-queries.ts';
import { endsRange, planOffsets, recordLateRead } from './offset-ranges.ts';
import { addRewritten, addSubstitute, loadScriptsOf, untilExec } from './rewrite.ts';
import { addClientWait, canPrecedeWait } from './waits.ts';

/** Sends the client's requests as one batch, with the engine's own commands between them. */
export function sendCommands(engine: Engine, connection: Connection, requests: readonly Request[]): void {
  const draft = beginBatch(engine, connection);
  const isMaster = connection.dial.role === 'master';
  const writes = isMaster && requests.some(({ command }) => command.effect === 'write');
  recordLateRead(connection, draft.batch, requests);
  const ranges = writes ? planOffsets(engine, connection, requests) : undefined;
  let offsets = ranges && nextRange(draft, undefined);
  for (let at = 0, rangeStart = 0; at < requests.length; at++) {
    const request = requests[at] as Request;
    const { kind, effect } = request.command;
    if (kind === 'multi') loadScriptsOf(draft, untilExec(requests, at + 1));
    const exchange = addCommand(draft, request);
    exchange.offsets = offsets;
    if (draft.session.mode !== 'passthrough') exchange.sequence = engine.sent++;
    if (isMaster && effect === 'write') connection.offsetQueries.lastUncoveredWrite = exchange.sequence;
    if (!ranges) continue;
    const isLastChance = connection.offsetQueries.lastUncoveredWrite >= 0 && preventsQuery(requests, at + 1);
    if (!(at === requests.length - 1 || isLastChance || endsRange(ranges, request, at + 1 - rangeStart)))
      continue;
    const next = nextRange(draft, offsets);
    if (next !== offsets) rangeStart = at + 1;
    offsets = next;
  }
  if (writes) connection.hasWritten = true;
  if (writes && engine.options.durable) addDurableWaits(draft, engine.options.durable);
  writeBatch(draft, requests.length);
}

/** Whether a query behind the request at this position would be delayed, or could not be sent. */
function preventsQuery(requests: readonly Request[], at: number): boolean {
  const request = requests[at];
  if (request?.command.kind === 'multi')
    return requests.findLastIndex(({ command }) => command.kind === 'exec') < at;
  return request !== undefined && (request.command.isBlocking || !canPrecedeWait(request));
}

/** Ends a range of commands with a query for the offset, and returns the next range. If that is impossible, the range goes on. */
function nextRange(draft: Draft, range: Offsets | undefined): Offsets {
  const next: Offsets = { before: undefined, after: undefined };
  const isAdded = addOffsetQuery(draft, (offset) => {
    if (range) range.after = offset;
    next.before = offset;
  });
  return isAdded ? next : (range ?? next);
}

function addCommand(draft: Draft, request: Request): Exchange {
  const { engine, session } = draft;
  const { kind, name } = request.command;
  engine.unconfirmedWrites.sent(request, session.transaction !== undefined);
  const reply = request.retry?.reply ?? request.localReply ?? refusalOf(draft, request);
  if (reply) return addSubstitute(draft, request, reply);
  if (kind === 'wait' && !session.transaction) return addClientWait(draft, request);
  if (engine.options.durable && kind !== 'invalid' && startsPassthrough(session, request))
    return addSubstitute(draft, request, unsupported(name));
  lookUp(draft, request);
  return name === 'xread' ? addStreamRead(draft, request) : addRewritten(draft, request);
}

/**
 * A blocking `XREAD` with the ID `$` would skip entries if it were resent as it is. The last ID of each such stream is
 * therefore queried first.
 */
function addStreamRead(draft: Draft, request: Request): Exchange {
  const { connection } = draft;
  const args = [...argsOf(request)];
  const firstKey = args.findIndex((arg) => /^streams$/i.test(arg)) + 1;
  const keys = (args.length - firstKey) / 2;
  const blocks = args.slice(0, firstKey).some((arg) => /^block$/i.test(arg));
  const mayQuery =
    blocks && Number.isInteger(keys) && acceptsInternal(draft) && !connection.denied.has('xrevrange');
  if (!mayQuery) return addRewritten(draft, request);
  for (let at = firstKey + keys; at < args.length; at++) {
    if (args[at] !== '$') continue;
    addInternal(draft, ['XREVRANGE', args[at - keys] ?? '', '+', '-', 'COUNT', '1'], (text) => {
      if (isDenied(text)) connection.denied.add('xrevrange');
      args[at] = text === '*0\r\n' ? '0-0' : (/^\*1\r\n\*2\r\n\$\d+\r\n(\d+-\d+)\r\n/.exec(text)?.[1] ?? '$');
      exchange.resendAs = createRequest(args);
    });
  }
  const exchange = addRewritten(draft, request);
  return exchange;
}

function unsupported(name: string): Buffer {
  return errorReply('INVALID_OPTION', `This use of ${name.toUpperCase()} is not supported with \`durable\`.`);
}
