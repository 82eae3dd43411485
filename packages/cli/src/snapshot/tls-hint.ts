import { type ConnectionFailure, isUnresponsive, type Snapshot } from './snapshot.ts';

/** Core's advice to turn TLS off, at the end of the message of a failed handshake. */
const turnOffTls = /(?:\. If the port does not use TLS,|, or) (?:remove `\w+\.tls`|set `node\.tls` to false)/;

/** All nodes share one TLS setting, and so do all sentinels. If one of them has replied, that setting is right. */
export function withoutRefutedTlsHints(snapshot: Snapshot): Snapshot {
  const { nodes, sentinels, unmonitored } = snapshot;
  const hasNodeReplied = [...nodes, ...unmonitored].some((node) => !isUnresponsive(node));
  return {
    ...snapshot,
    nodes: hasNodeReplied ? nodes.map((node) => ({ ...node, failure: withoutHint(node.failure) })) : nodes,
    // There is no snapshot unless a sentinel has replied.
    sentinels: sentinels.map((sentinel) => ({
      ...sentinel,
      failure: withoutHint(sentinel.failure),
      announcedFailure: withoutHint(sentinel.announcedFailure),
    })),
  };
}

function withoutHint(failure: ConnectionFailure | undefined): ConnectionFailure | undefined {
  return failure && { ...failure, message: failure.message.replace(turnOffTls, '') };
}
