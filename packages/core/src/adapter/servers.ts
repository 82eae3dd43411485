import type { PeerCertificate } from 'node:tls';
import type { NodeAddress, ServerKind } from '../address.ts';
import { keepProcessAlive } from '../clock.ts';
import { invalid } from '../validate.ts';
import { openNode } from '../nodes/node.ts';
import { parseResolverOptions } from '../options/deployment.ts';
import type { Deployment } from '../options/types.ts';
import { isSentinelSet } from '../sentinels/types.ts';
import type { Connection } from '../wire/connection.ts';
import { endpointAt, type Endpoint } from '../wire/dial.ts';
import type { Reply } from '../wire/resp/reply.ts';

/** An authenticated connection to one server, on RESP2, for questions of your own. It does not dial again. */
export interface ServerConnection extends Disposable {
  readonly kind: ServerKind;
  /** The announced address: what the server is known by. */
  readonly address: NodeAddress;
  /** What the server showed in TLS; `undefined` on plain TCP. */
  readonly certificate: PeerCertificate | undefined;
  /**
   * One command. An error reply is thrown as a `ReplyError`. A command that is not answered within
   * `commandTimeoutMs` ends the connection.
   */
  request(...command: readonly (string | number)[]): Promise<Reply>;
  /** `SUBSCRIBE`; resolves when every channel is confirmed. The connection can do nothing else afterwards. */
  subscribe(
    channels: readonly string[],
    onMessage: (channel: string, payload: string) => void,
  ): Promise<void>;
  /** Calls `listener` once, when the connection is gone for whatever reason; at once if it is. */
  onClose(listener: (error: Error) => void): void;
  close(): void;
}

/** How each server of a deployment is reached, for tools that ask more than a resolver does. */
export interface Servers {
  /** The master's name. */
  readonly name: string;
  /** The sentinels that the options name. */
  readonly sentinels: readonly NodeAddress[];
  /** The nodes that they name where there is no Sentinel. */
  readonly nodes: readonly NodeAddress[];
  /** Dials and authenticates. The address is the announced one, `mapAddress` applies. */
  connect(
    kind: ServerKind,
    address: NodeAddress,
    options?: { readonly signal?: AbortSignal | undefined },
  ): Promise<ServerConnection>;
}

/**
 * Takes the options of `createResolver()` and connects to single servers with them. Nothing is dialled before
 * `connect()`, and nothing is kept.
 *
 * @example
 * const servers = createServers({ name: 'mymaster', sentinels: ['s1', 's2', 's3'] });
 * using sentinel = await servers.connect('sentinel', servers.sentinels[0]);
 * await sentinel.request('SENTINEL', 'CKQUORUM', servers.name);
 */
export function createServers(options: Deployment): Servers {
  const checked = parseResolverOptions(options);
  const { name, source, node } = checked;
  if (isSentinelSet(source)) throw invalid('sentinels', 'addresses or a URL', 'a sentinel set');
  return {
    name,
    sentinels: source.kind === 'sentinel' ? source.addresses : [],
    nodes: source.kind === 'node' ? source.addresses : [],
    async connect(kind, address, { signal = new AbortController().signal } = {}) {
      const endpoint = endpointAt(address, kind, kind === 'sentinel' ? source.server : node, checked);
      return serverConnection(await awake(openNode(endpoint, signal)), endpoint);
    },
  };
}

function serverConnection(connection: Connection, { kind, address }: Endpoint): ServerConnection {
  const close = (): void => connection.destroy();
  return {
    kind,
    address,
    certificate: connection.certificate,
    request: (...command) => awake(connection.request(...command)),
    subscribe: async (channels, onMessage) => {
      const refusal = await awake(connection.subscribe(channels, onMessage));
      if (refusal) throw connection.rejectionError(refusal, ['SUBSCRIBE']);
    },
    onClose: (listener) => connection.onClose(listener),
    close,
    [Symbol.dispose]: close,
  };
}

/** Sockets of ours keep no process alive; a call that waits does. */
async function awake<T>(call: Promise<T>): Promise<T> {
  const releaseProcess = keepProcessAlive();
  try {
    return await call;
  } finally {
    releaseProcess();
  }
}
