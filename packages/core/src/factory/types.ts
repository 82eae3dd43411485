import type { NodeAddress } from '../address.ts';
import type { NodeConnectionOptions } from '../options/server.ts';
import type { MasterOptions } from '../resolver/types.ts';

/** Options of `createClientFactory()`. */
export interface ClientFactoryOptions<Client> {
  /**
   * Creates a client for the master at `address`, to which `mapAddress` has been applied. `connectionOptions()` returns
   * the resolver's current credentials and TLS options for nodes. The client must select `resolver.database`, if it is set.
   */
  readonly create: (
    address: NodeAddress,
    connectionOptions: () => Promise<NodeConnectionOptions>,
  ) => Client | Promise<Client>;
  /**
   * Closes a client that is no longer used. It is awaited while a call is in flight on a healthy master, and otherwise for at
   * most `masterTimeoutMs`, or 3 s if that is longer. Its errors are ignored.
   */
  readonly close: (client: Client) => unknown;
  /**
   * Tells the factory whether an error from a call or from `create` points to a problem with the master. Return
   * `undefined` for ordinary errors such as `WRONGTYPE`, which are never retried. Default: all errors are ordinary.
   */
  readonly classifyError?: ((error: unknown) => CallFailure | undefined) | undefined;
  /** The maximum number of {@link ClientFactory.run} calls in flight. Further calls are queued. Default: no limit. */
  readonly maxPending?: number | undefined;
  /** How long a {@link ClientFactory.run} call waits for a master, in milliseconds. Default: 10,000. */
  readonly masterTimeoutMs?: number | undefined;
}

/** The options with their defaults applied. */
export interface FactorySettings<Client> extends Pick<ClientFactoryOptions<Client>, 'create' | 'close'> {
  readonly classifyError: (error: unknown) => CallFailure | undefined;
  readonly maxPending: number;
  readonly masterTimeoutMs: number;
  /** How long a result waits for the outcome of a failover, or for its client to close. */
  readonly resultTimeoutMs: number;
}

/**
 * Why a call failed.
 *
 * - `refused`: the server is no longer a master (`READONLY`) and did not run the call.
 * - `lacks-replicas`: the server has too few replicas (`NOREPLICAS`) and did not run the call.
 * - `lost`: the connection broke or the call timed out. It may or may not have run.
 */
export type CallFailure = 'refused' | 'lacks-replicas' | 'lost';

/** Options of {@link ClientFactory.run}. */
export interface RunOptions {
  /**
   * When the call is retried. Each value includes the ones above it.
   *
   * - `never`
   * - `refused` (default): the server did not run it, because it is not a master or is still waiting for its replicas.
   * - `moved`: the master changed while the call was in flight. Use it for reads and for blocking calls such as `BLPOP`.
   * - `lost`: the connection broke, so the call runs at least once. After a timeout (an error whose name or message says
   *   so), the call is retried only if the master is replaced.
   */
  readonly repeat?: 'never' | 'refused' | 'moved' | 'lost' | undefined;
  /** Set this for blocking calls such as `BLPOP`, so that their duration does not count as latency. Default: `false`. */
  readonly blocking?: boolean | undefined;
}

/**
 * Keeps one client for the current master. The first client is created on first use, and each later one as soon as
 * traffic moves. It cannot be created earlier, because a promotion closes all connections to the promoted replica.
 */
export interface ClientFactory<Client> extends AsyncDisposable {
  /**
   * Returns the current master's client. Waits while there is no master or traffic is held. Call it before each use: it
   * is cheap while the master stays the same. Unlike {@link run}, it does not protect commands in flight.
   *
   * @throws SwitchmasterError Like {@link Resolver.master}. Also rethrows errors from `create`.
   */
  get(options?: MasterOptions): Promise<Client>;
  /**
   * Runs `call` with the current master's client. Calls are queued in order while there is no master or traffic is held,
   * so a planned failover neither loses nor fails any. A result from a master that may already have been replaced, as
   * after an event-loop stall, is never returned: the call is retried if `repeat` is `moved` or `lost`. So is a call that
   * is still in flight a second after the move.
   *
   * @throws SwitchmasterError `IN_DOUBT` if such a call is not retried, and like {@link get} after `masterTimeoutMs`. Also
   * rethrows errors from `call`.
   *
   * @example
   * await clients.run((client) => client.set('key', 'value'));
   */
  run<Result>(call: (client: Client) => Promise<Result>, options?: RunOptions): Promise<Result>;
  /** Creates a new client for the same master, such as after a password change. The old one is closed after its last call. */
  renew(): void;
  /**
   * Closes the current client, or one that is still being created once it is ready. Queued calls reject with `reason`. Calls
   * in flight are left to the library, or reject with `IN_DOUBT` if the master is replaced or lost. The resolver stays open.
   */
  close(reason?: Error): Promise<void>;
}
