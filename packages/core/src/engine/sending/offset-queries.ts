import type { ReplicationPosition } from '../../topology/replies/replication.ts';
import type { Connection } from '../connection.ts';
import { createRequest, type Request } from '../protocol/request.ts';
import type { Engine } from '../state.ts';
import { acceptsInternal, addInternal, isDenied, type Draft } from './batch.ts';

/*
 * How a connection reads the master's replication offset. `ROLE` costs the server a seventh of `INFO`, but lacks the
 * replication ID, so it takes that from a recent `INFO` on the same connection.
 */

const info = createRequest(['INFO', 'replication']);
const role = createRequest(['ROLE']);

/** These match only on a master. A demoted server would report the offset of the new master. */
const offsetInInfo = /role:master\r\n[^]*master_replid:(\w+)[^]*master_repl_offset:(\d+)/;
const offsetInRole = /^\*3\r\n\$6\r\nmaster\r\n:(\d+)/;

/** A master changes its ID when it gets its first replica. An offset with an outdated ID would prove nothing. */
const maxIdAgeMs = 1000;

export interface OffsetQuery {
  readonly request: Request;
  readonly onReply: (text: string) => void;
}

type OnOffset = (position: ReplicationPosition | undefined) => void;

export function canQueryOffset(engine: Engine, { denied }: Connection): boolean {
  return !denied.has('info') && !engine.facts.isAlone();
}

/** Adds a query for the offset to a batch, and returns whether that was possible. */
export function addOffsetQuery(draft: Draft, onOffset: OnOffset): boolean {
  if (!canQueryOffset(draft.engine, draft.connection) || !acceptsInternal(draft)) return false;
  const { request, onReply } = beginOffsetQuery(draft.engine, draft.connection, onOffset);
  addInternal(draft, request, onReply);
  return true;
}

/** Returns a query that the caller must send behind all commands so far. */
export function beginOffsetQuery(engine: Engine, connection: Connection, onOffset: OnOffset): OffsetQuery {
  const { offsetQueries } = connection;
  const id = idForRole(engine, connection);
  offsetQueries.lastUncoveredWrite = -1;
  const onReply = (text: string): void => {
    const position = id === undefined ? readInfo(engine, connection, text) : readRole(connection, id, text);
    offsetQueries.hasFailed = position === undefined;
    onOffset(position);
  };
  return { request: id === undefined ? info : role, onReply };
}

/** A failover is too short for the cost to matter, and too late to find that `ROLE` is denied. */
function idForRole(
  { now, facts }: Engine,
  { offsetQueries, denied, traffic }: Connection,
): string | undefined {
  const isFailover = traffic !== 'flowing' || facts.isPromotionExpected() || now < facts.confirmUntil();
  const { lastInfo } = offsetQueries;
  if (isFailover || !lastInfo || denied.has('role')) return undefined;
  return now - lastInfo.at < maxIdAgeMs ? lastInfo.id : undefined;
}

function readInfo(
  engine: Engine,
  { offsetQueries, denied }: Connection,
  reply: string,
): ReplicationPosition | undefined {
  if (isDenied(reply)) denied.add('info');
  const [, id, offset] = offsetInInfo.exec(reply) ?? [];
  offsetQueries.lastInfo = id === undefined ? undefined : { id, at: engine.now };
  return id === undefined ? undefined : { id, offset: Number(offset) };
}

/** Some servers leave the offset out, which is treated like a missing permission. */
function readRole({ denied }: Connection, id: string, reply: string): ReplicationPosition | undefined {
  const [, offset] = offsetInRole.exec(reply) ?? [];
  if (offset === undefined) denied.add('role');
  return offset === undefined ? undefined : { id, offset: Number(offset) };
}
