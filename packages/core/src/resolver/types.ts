import type { Socket } from 'node:net';
import type { NodeAddress } from '../address.ts';
import type { SwitchmasterError } from '../errors.ts';
import type { ResolverEvents } from '../topology/reporting/events.ts';
import type { Follower } from '../topology/state/follower.ts';
import type { Replica } from '../topology/replies/sentinel-messages.ts';
import type { TopologySnapshot } from '../topology/reporting/snapshot.ts';
import type { Attempt } from '../nodes/connect.ts';
import type { ReplicaSelector } from '../nodes/replica-selector.ts';
import type { ConnectRole } from '../nodes/dial-context.ts';

/** Options of {@link Resolver.master}. */
export interface MasterOptions {
  /** Cancels the wait. If it is a timeout signal, the call rejects with the reason why there is no master. */
  readonly signal?: AbortSignal | undefined;
  /**
   * Keep waiting if no sentinel knows the name, as while a deployment is being set up. Default `false`: reject at once
   * with `NAME_UNKNOWN`.
   */
  readonly waitForName?: boolean | undefined;
}

/** Options of {@link Resolver.connect}. */
export interface ConnectOptions extends MasterOptions {
  /** `'replica'` connects to a replica that is in sync, or to the master if there is none. Default `'master'`. */
  readonly role?: ConnectRole | undefined;
  /** Chooses the replica to read from. Default: {@link ResolverOptions.prefer}. */
  readonly prefer?: ReplicaSelector | undefined;
  /**
   * For clients that have their own retry logic. Fails like a plain client's connection attempt instead of retrying:
   * when the node refuses the connection, rejects the credentials or has the wrong role.
   */
  readonly attempt?: Attempt | undefined;
  /** Returns a socket on which no password was sent. The role is then checked on a second connection. Default `false`. */
  readonly anonymous?: boolean | undefined;
  /**
   * Also connects during a `few-replicas` hold, in which the master answers reads. Keep writes queued until the
   * release. Default `false`.
   */
  readonly readOnly?: boolean | undefined;
  /** Receives the error of each attempt that is retried. */
  readonly onRetry?: ((error: SwitchmasterError) => void) | undefined;
  /**
   * @internal The same signal for each call of one client or pool, aborted when it stops retrying. Until then, a call can
   * continue on the slow connection that an earlier one has left. Default: each call is another client.
   */
  readonly retrying?: AbortSignal | undefined;
}

/** Tracks the current master for one name, and notifies its followers when to hold, move and release traffic. */
export interface Resolver extends AsyncDisposable {
  /** The master's name, as in `sentinel monitor`. */
  readonly name: string;
  /** The database number from the URL. Adapters and failover streams select it; sockets from `connect()` start in database 0. */
  readonly database?: number | undefined;
  /** The value of the option `prefer`. */
  readonly prefer?: ReplicaSelector | undefined;
  /** A frozen snapshot of the current topology. Each change creates a new object. */
  readonly topology: TopologySnapshot;
  /**
   * Returns the announced address of the master, verified with `ROLE`. Waits while there is no master or traffic is
   * held. It does not wait for the replicas of a master that already lacked them when the resolver started.
   *
   * @throws SwitchmasterError At once for `NAME_UNKNOWN`, `AUTH_REFUSED` and `CLOSED`, and for `PROTOCOL_ERROR` if
   * `sentinels` lists Redis nodes. When `signal` times out, the error explains why there is no master.
   *
   * @example
   * const { host, port } = await resolver.master({ signal: AbortSignal.timeout(15_000) });
   */
  master(options?: MasterOptions): Promise<NodeAddress>;
  /**
   * Returns the reason why there is no usable master right now, without waiting. Returns `undefined` if there is one.
   * A master that still rejects writes after the `few-replicas` hold counts as unusable.
   *
   * @example
   * const problem = resolver.diagnose();
   * if (problem) console.warn(problem.code, problem.message);
   */
  diagnose(): SwitchmasterError | undefined;
  /** Returns the healthy replicas: those that are up and, if there is a master, connected to it. */
  replicas(): readonly Replica[];
  /**
   * Applies the option `mapAddress` to an announced address. Without Sentinel, a configured host name is first replaced
   * by its node's IP address.
   */
  mapAddress(address: NodeAddress): NodeAddress;
  /**
   * Opens a TCP or TLS socket to a node and verifies the node's role on it. The socket uses RESP2 and is authenticated
   * with the credentials in `node`. The caller must close it. Waits and throws like {@link Resolver.master}.
   *
   * @example
   * const socket = await resolver.connect({ signal: AbortSignal.timeout(15_000) });
   * socket.write('PING\r\n');
   */
  connect(options?: ConnectOptions): Promise<Socket>;
  /** Notifies `follower` of every failover until the returned function is called. */
  follow(follower: Follower): () => void;
  /**
   * Reports that a client got `READONLY`, a refused connection or a timeout from `address`. The resolver queries the
   * master and the sentinels at once, and moves only if they confirm a change. After reporting `NOREPLICAS`, check
   * `topology.lacksReplicas` to see whether the command is worth retrying.
   */
  suspect(address: NodeAddress, error?: unknown): void;
  /** Adds an event listener. Returns a function that removes it. */
  on<Name extends keyof ResolverEvents>(
    name: Name,
    listener: (event: ResolverEvents[Name]) => void,
  ): () => void;
  /** Removes an event listener. */
  off<Name extends keyof ResolverEvents>(name: Name, listener: (event: ResolverEvents[Name]) => void): void;
  /** Closes the resolver. Pending calls reject with `CLOSED`, and followers are removed. A shared set stays open. */
  close(): Promise<void>;
}
