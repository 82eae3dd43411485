/** Counters and gauges of a proxy. */
export interface ProxyStats {
  /** Clients that are connected now. */
  clients: number;
  /** Clients that were accepted since the start. */
  accepted: number;
  /** Clients that were closed with an error, or because of a limit. */
  refused: number;
  /** Commands that were sent to a server. */
  commands: number;
  /** Bytes that clients have sent and no server has received, and of replies that pile up unread. */
  heldBytes: number;
  /** Sessions that continued on another connection. */
  resumed: number;
  /** Clients that were closed with a command in flight, whose outcome is unknown. */
  cut: number;
}

export function createStats(): ProxyStats {
  return { clients: 0, accepted: 0, refused: 0, commands: 0, heldBytes: 0, resumed: 0, cut: 0 };
}
