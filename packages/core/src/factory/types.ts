import type { NodeAddress } from '../address.ts';
import type { MasterOptions } from '../resolver/types.ts';
import type { NodeConnectionOptions } from '../options/server.ts';

/** How to make and end a client of a kind that cannot be moved. */
export interface ClientFactoryOptions<Client> {
  /**
   * Makes a client for the master at `address`, the one to dial (`mapAddress` applied). `access()` gives the credentials and
   * the TLS options that the resolver has for nodes.
   */
  readonly create: (
    address: NodeAddress,
    access: () => Promise<NodeConnectionOptions>,
  ) => Client | Promise<Client>;
  /** Ends a client whose master was left, or that the factory's own `close()` ends. What it throws is ignored. */
  readonly close: (client: Client) => unknown;
  /**
   * What an error of {@link ClientFactory.run}, or of `create`, says of the master. `undefined`: nothing, since it is an
   * answer, or will come again. Default: that is so for every error.
   */
  readonly classifyError?: ((error: unknown) => CallFailure | undefined) | undefined;
  /** How many calls of {@link ClientFactory.run} a client takes at a time. Default: any number. */
  readonly maxPending?: number | undefined;
  /** How long a call of {@link ClientFactory.run} waits for a master, in milliseconds. Default 10,000. */
  readonly masterTimeoutMs?: number | undefined;
  /** @deprecated Use `classifyError`. */
  readonly diagnose?: ((error: unknown) => CallFailure | undefined) | undefined;
  /** @deprecated Use `maxPending`. */
  readonly mostPending?: number | undefined;
  /** @deprecated Use `masterTimeoutMs`. */
  readonly patienceMs?: number | undefined;
}

/**
 * - `refused`: the server is no master any more, and has run nothing.
 * - `lacks-replicas`: it has run nothing, since it has too few replicas to write (`NOREPLICAS`).
 * - `lost`: the connection broke, or the answer did not come in time. Nobody knows whether the call was run.
 */
export type CallFailure = 'refused' | 'lacks-replicas' | 'lost';

/** Options of {@link ClientFactory.run}. */
export interface RunOptions {
  /**
   * When the call is given again. Each choice includes those before it:
   *
   * - `never`.
   * - `refused`: the server was no master, or a new one that awaits its replicas, and has not run it. The default.
   * - `moved`: its client was left for another master before the answer came. For calls that wait there, such as `BLPOP`.
   * - `lost`: its answer was lost, so that it is run at least once.
   */
  readonly repeat?: 'never' | 'refused' | 'moved' | 'lost' | undefined;
  /** The call waits at the server by intent, as `BLPOP` does, and says nothing of the server's pace. Default `false`. */
  readonly blocking?: boolean | undefined;
  /** @deprecated Use `blocking`. */
  readonly isWaiting?: boolean | undefined;
}

/**
 * A client per master: made when it is first asked for, closed when followers leave that master. From then on the next
 * one is made at the move, whether anybody asks for it or not. It is not made before, while traffic is held: a sentinel
 * that promotes a replica kills all connections to it, and not every client would come back from that.
 */
export interface ClientFactory<Client> extends AsyncDisposable {
  /**
   * The client of the current master; never one of a master that was left. Waits while there is none or
   * traffic is held. Ask for it at each use: it is a look-up as long as the master stays.
   *
   * @throws SwitchmasterError as {@link Resolver.master}; or what `create` threw.
   */
  get(options?: MasterOptions): Promise<Client>;
  /**
   * Gives a call to the client of the current master, at once if that is possible. Calls wait in their order while there is
   * no master, or traffic is held. So a planned failover neither loses nor fails any.
   *
   * @throws What the call throws, or {@link ClientFactory.get} after `masterTimeoutMs`.
   *
   * @example
   * await clients.run((client) => client.set('key', 'value'));
   */
  run<Answer>(call: (client: Client) => Promise<Answer>, options?: RunOptions): Promise<Answer>;
  /** Makes a new client for the same master, since its options have changed. The old one is closed when it has answered. */
  renew(): void;
  /**
   * Closes the current client, or one that is still being made as soon as it comes. The resolver is left open. Calls that
   * wait fail with `reason`.
   */
  close(reason?: Error): Promise<void>;
}
