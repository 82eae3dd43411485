import type { Connection } from '../connection.ts';
import { createExchange, type Exchange } from '../exchange.ts';
import { parseRequest, type Request } from '../protocol/request.ts';
import { nextSession } from '../session/session.ts';
import type { Engine } from '../state.ts';

/** Records the commands that are in flight on the short path as exchanges. */
export function leaveShortPath(engine: Engine, { shortPath, reader, lastReadAt }: Connection): void {
  if (shortPath.runs.length === 0) return;
  const exchanges: Exchange[] = [];
  let sequence = engine.answered;
  let predicted = reader.confirmed;
  for (const { source, batch, answered, offsets, onReply } of shortPath.runs.takeAll()) {
    for (const [at, request] of requestsIn(source).entries()) {
      const session = predicted;
      predicted = nextSession(session, request, 'succeeded');
      if (at >= answered) {
        const exchange = createExchange(request, batch, session);
        exchanges.push(Object.assign(exchange, { offsets, onReply, sequence: onReply ? -1 : sequence++ }));
      } else {
        // The client may have the first replies of a transaction.
        engine.session = nextSession(engine.session, request, 'succeeded');
        reader.confirmed = predicted;
      }
    }
  }
  reader.expect(exchanges, predicted);
  if (shortPath.partialReply) reader.read(shortPath.partialReply, lastReadAt);
  shortPath.partialReply = undefined;
  shortPath.bytes = 0;
}

function requestsIn(source: Buffer): Request[] {
  const requests: Request[] = [];
  for (let at = 0; at < source.length; at = requests.at(-1)?.to ?? Infinity)
    requests.push(parseRequest(source, at) as Request);
  return requests;
}
