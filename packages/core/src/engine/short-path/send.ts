import { ByteRanges } from '../byte-ranges.ts';
import { isDrained, type Connection } from '../connection.ts';
import type { Batch, Offsets } from '../exchange.ts';
import { parseRequest, type Request } from '../protocol/request.ts';
import { createBatch } from '../sending/batch.ts';
import { beginOffsetQuery, canQueryOffset } from '../sending/offset-queries.ts';
import { endsRange, planOffsets, recordLateRead, type OffsetRanges } from '../sending/offset-ranges.ts';
import { awaitsSubscribers } from '../sending/publish-delay.ts';
import { needsReply } from '../sending/silence.ts';
import { awaitsEvents } from '../sending/unread-events.ts';
import { calledScript } from '../session/script-use.ts';
import { receivesPushes } from '../session/session.ts';
import type { Engine } from '../state.ts';
import type { Run } from './state.ts';

const maxBatchBytes = 1024 * 1024;

/** Sends the client's input on the short path, and returns whether that was possible. */
export function sendOnShortPath(engine: Engine, connection: Connection): boolean {
  const source = engine.requests.onlyChunk;
  if (!source || source.length > maxBatchBytes || !isAvailable(engine, connection)) return false;
  const batch = createBatch(engine, connection);
  const requests = parseIfSimple(engine, batch.server, source);
  if (!requests || needsReply(engine, connection, requests) || !engine.facts.mayWrite(connection))
    return false;
  if (awaitsEvents(engine, connection, requests)) return false;
  const { length: commands } = requests;
  recordLateRead(connection, batch, requests);
  const hasWrite = requests.some(isWrite);
  const ranges =
    hasWrite && canQueryOffset(engine, connection) ? planOffsets(engine, connection, requests) : undefined;
  const whole = { batch, source, commands, hasWrite, offsets: undefined, onReply: undefined, answered: 0 };
  const runs = ranges ? withOffsetQueries(engine, connection, batch, requests, ranges) : [whole];
  engine.requests.dropOnlyChunk();
  engine.sent += commands;
  if (hasWrite) connection.hasWritten = true;
  if (hasWrite && !ranges) connection.offsetQueries.lastUncoveredWrite = engine.sent - 1;
  for (const run of runs) add(connection, run);
  engine.effects.push({ type: 'write', connection, chunks: ranges ? join(runs) : [source], batch, commands });
  return true;
}

function isAvailable(engine: Engine, connection: Connection): boolean {
  const { session, reads, options, input, unconfirmedWrites, facts } = engine;
  const { shortPath, traffic, flow, reader } = connection;
  if (traffic !== 'flowing' || facts.isPromotionExpected() || engine.now < facts.confirmUntil()) return false;
  if (shortPath.runs.length > 0) return flow.capacity(shortPath.bytes, session.isStrict, false) > 0;
  if (reads || options.durable || input !== 'open' || unconfirmedWrites.isLatestLost) return false;
  const isPlain = !session.transaction && !session.caching && !receivesPushes(reader.confirmed);
  return isPlain && isDrained(connection) && reader.isBetweenMessages;
}

/** The commands in `source`, if all of them are complete and may take the short path. */
function parseIfSimple(engine: Engine, server: string, source: Buffer): Request[] | undefined {
  const requests: Request[] = [];
  let isInTransaction = false;
  for (let at = 0; at < source.length;) {
    const request = parseRequest(source, at);
    if (!request || !('command' in request) || awaitsSubscribers(engine, request)) return undefined;
    const { kind, isKnown, isBlocking } = request.command;
    // The short path would not see a refusal inside the reply to EXEC.
    if (kind === 'script' && requests.at(-1)?.command.kind === 'multi') return undefined;
    if (kind === (isInTransaction ? 'exec' : 'multi') && engine.session.watch === 'none')
      isInTransaction = !isInTransaction;
    else if (
      kind === 'script' ? !useScript(engine, server, request) : kind !== 'data' || !isKnown || isBlocking
    )
      return undefined;
    requests.push(request);
    at = request.to;
  }
  return isInTransaction ? undefined : requests;
}

/** Returns whether the request calls a script that the server has. If so, that script is evicted last. */
function useScript({ scripts }: Engine, server: string, request: Request): boolean {
  const script = calledScript(scripts, request);
  if (!script || !scripts.isOn(server, script)) return false;
  scripts.markOn(server, script);
  return true;
}

function withOffsetQueries(
  engine: Engine,
  connection: Connection,
  batch: Batch,
  requests: readonly Request[],
  ranges: OffsetRanges,
): Run[] {
  const runs: Run[] = [];
  const nextRange = (ended: Offsets | undefined): Offsets => {
    const next: Offsets = { before: undefined, after: undefined };
    const { request, onReply } = beginOffsetQuery(engine, connection, (position) => {
      next.before = position;
      if (ended) ended.after = position;
    });
    const { source } = request;
    runs.push({ batch, source, commands: 1, hasWrite: false, offsets: undefined, onReply, answered: 0 });
    return next;
  };
  let offsets = nextRange(undefined);
  let [from, commands, isInTransaction] = [0, 0, false];
  for (const request of requests) {
    const { kind } = request.command;
    if (kind === 'multi' || kind === 'exec') isInTransaction = kind === 'multi';
    const isLast = request.to === request.source.length;
    if (!(endsRange(ranges, request, ++commands) || isLast) || isInTransaction) continue;
    const source = request.source.subarray(from, request.to);
    runs.push({ batch, source, commands, hasWrite: true, offsets, onReply: undefined, answered: 0 });
    offsets = nextRange(offsets);
    [from, commands] = [request.to, 0];
  }
  return runs;
}

function add({ shortPath, flow }: Connection, run: Run): void {
  shortPath.runs.push(run);
  shortPath.bytes += run.source.length;
  flow.sent(run.commands, run.batch.sentAt, undefined);
}

function join(runs: readonly Run[]): Buffer[] {
  const output = new ByteRanges();
  for (const { source } of runs) output.add(source);
  return output.take();
}

function isWrite({ command }: Request): boolean {
  return command.effect === 'write';
}
