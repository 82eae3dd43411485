import type { PeerCertificate } from 'node:tls';
import type { NodeAddress, ServerKind } from '../address.ts';
import { keepProcessAlive } from '../clock.ts';
import { isSwitchmasterError, SwitchmasterError, toSentence } from '../errors.ts';
import { invalid } from '../validate.ts';
import { openNode } from '../nodes/node.ts';
import { parseResolverOptions } from '../options/deployment.ts';
import type { Deployment } from '../options/types.ts';
import { isSentinelSet } from '../sentinels/types.ts';
import type { RespConnection } from '../wire/resp-connection.ts';
import { describeEndpoint, endpointAt, type Endpoint } from '../wire/dial.ts';
import type { Reply } from '../wire/resp/reply.ts';

/** Enough for the reply to `CLIENT LIST` with 100,000 connections. */
const maxReplyMiB = 64;
const maxReplyBytes = maxReplyMiB * 1024 * 1024;
const replyLimits = { maxBulkBytes: maxReplyBytes, maxReplyBytes };

/** An authenticated RESP2 connection to one server, for your own commands. It does not reconnect. */
export interface ServerConnection extends Disposable {
  readonly kind: ServerKind;
  /** The server's announced address. */
  readonly address: NodeAddress;
  /** The server's TLS certificate. `undefined` without TLS. */
  readonly certificate: PeerCertificate | undefined;
  /**
   * Sends a command, and rejects with a `ReplyError` for an error reply. If there is no reply within
   * `commandTimeoutMs`, or the reply exceeds 64 MiB, the connection is closed.
   */
  request(...command: readonly (string | number)[]): Promise<Reply>;
  /** Subscribes to `channels`, and resolves when all are confirmed. The connection accepts no other commands afterwards. */
  subscribe(
    channels: readonly string[],
    onMessage: (channel: string, payload: string) => void,
  ): Promise<void>;
  /** Calls `listener` once when the connection closes, or immediately if it is already closed. */
  onClose(listener: (error: Error) => void): void;
  close(): void;
}

/** Connects to individual servers of a deployment, for tools that need more than a resolver provides. */
export interface Servers {
  /** The master's name. */
  readonly name: string;
  /** The sentinels listed in the options. */
  readonly sentinels: readonly NodeAddress[];
  /** The nodes listed in the options, for a deployment without Sentinel. */
  readonly nodes: readonly NodeAddress[];
  /** Connects and authenticates. Pass the announced address: `mapAddress` is applied to it. */
  connect(
    kind: ServerKind,
    address: NodeAddress,
    options?: { readonly signal?: AbortSignal | undefined },
  ): Promise<ServerConnection>;
}

/**
 * Connects to individual sentinels and nodes with the options of `createResolver()`. No connection is opened before
 * `connect()`, and none is pooled.
 *
 * @example
 * const servers = createServers({ name: 'mymaster', sentinels: ['s1', 's2', 's3'] });
 * using sentinel = await servers.connect('sentinel', servers.sentinels[0]);
 * await sentinel.request('SENTINEL', 'CKQUORUM', servers.name);
 */
export function createServers(options: Deployment): Servers {
  const parsed = parseResolverOptions(options, 'createServers()');
  const { name, source, node } = parsed;
  if (isSentinelSet(source)) throw invalid('sentinels', 'addresses or a URL', 'a sentinel set');
  return {
    name,
    sentinels: source.kind === 'sentinel' ? source.addresses : [],
    nodes: source.kind === 'node' ? source.addresses : [],
    async connect(kind, address, { signal = new AbortController().signal } = {}) {
      const endpoint = endpointAt(address, kind, kind === 'sentinel' ? source.server : node, parsed);
      // A `SENTINEL FAILOVER` or `CLIENT PAUSE` that arrives long after its timeout would cause a failover that nobody expects.
      const settings = { replyLimits, resetsOnTimeout: true };
      return serverConnection(await keepingAlive(openNode({ ...endpoint, ...settings }, signal)), endpoint);
    },
  };
}

function serverConnection(connection: RespConnection, endpoint: Endpoint): ServerConnection {
  const { kind, address } = endpoint;
  const close = (): void => connection.close();
  return {
    kind,
    address,
    certificate: connection.certificate,
    request: (...command) =>
      keepingAlive(connection.request(...command)).catch((error: unknown) => {
        throw explainLimit(error, endpoint);
      }),
    subscribe: async (channels, onMessage) => {
      const rejection = await keepingAlive(connection.subscribe(channels, onMessage));
      if (rejection) throw connection.login.rejectionError(rejection, ['SUBSCRIBE']);
    },
    onClose: (listener) => connection.onClose(listener),
    close,
    [Symbol.dispose]: close,
  };
}

function explainLimit(error: unknown, endpoint: Endpoint): unknown {
  if (!isSwitchmasterError(error) || error.reason !== 'reply-too-large') return error;
  const message = `${describeEndpoint(endpoint)} sent a reply that exceeds the limit of ${maxReplyMiB} MiB, which fits CLIENT LIST with about 100,000 connections`;
  return new SwitchmasterError('PROTOCOL_ERROR', toSentence(message), { cause: error, reason: error.reason });
}

/** This package's sockets are unref'd, so a pending call must keep the process alive itself. */
async function keepingAlive<T>(call: Promise<T>): Promise<T> {
  const releaseProcess = keepProcessAlive();
  try {
    return await call;
  } finally {
    releaseProcess();
  }
}
