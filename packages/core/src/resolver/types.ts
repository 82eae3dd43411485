import type { Socket } from 'node:net';
import type { NodeAddress } from '../address.ts';
import type { SwitchmasterError } from '../errors.ts';
import type { ResolverEvents } from '../topology/events.ts';
import type { Follower } from '../topology/follower.ts';
import type { Replica } from '../topology/sentinel-messages.ts';
import type { TopologySnapshot } from '../topology/snapshot.ts';
import type { Attempt } from '../nodes/connect.ts';
import type { ReplicaSelector } from '../nodes/replica-selector.ts';
import type { ConnectRole } from '../nodes/dial-context.ts';

export interface MasterOptions {
  /** Ends the wait. A timeout's signal gives the error that says why there is no master. */
  readonly signal?: AbortSignal | undefined;
  /**
   * Wait also for a name that no sentinel knows, since a deployment that is being set up may get it yet. Default
   * `false`: `NAME_UNKNOWN` is told at once.
   */
  readonly waitForName?: boolean | undefined;
}

export interface ConnectOptions extends MasterOptions {
  /** `'replica'`: one that is in step, or the master while there is none. Default `'master'`. */
  readonly role?: ConnectRole | undefined;
  /** Which replica to read from; see {@link ResolverOptions.prefer}, which is the default. */
  readonly prefer?: ReplicaSelector | undefined;
  /**
   * For adapters of clients that count their attempts. Fails as a plain client's attempt would: when the named node
   * refuses the connection or the credentials, or has another role.
   */
  readonly attempt?: Attempt | undefined;
}

/** Always knows the master of one name, and tells followers when to hold, move and go on. */
export interface Resolver extends AsyncDisposable {
  /** The master's name in the sentinels' configuration. */
  readonly name: string;
  /** The database that the URL in `sentinels` names. Adapters choose it; sockets of `connect()` are in database 0. */
  readonly database?: number | undefined;
  /** The option `prefer`. */
  readonly prefer?: ReplicaSelector | undefined;
  /** What is known now; frozen, a new object at each change. */
  readonly topology: TopologySnapshot;
  /**
   * The announced address of the master, which has said `master` to `ROLE`. Waits while there is none or
   * traffic is held, for as long as `signal` allows.
   *
   * @throws SwitchmasterError At once where waiting is pointless: `NAME_UNKNOWN`, `AUTH_REFUSED`, `CLOSED`, and
   * `PROTOCOL_ERROR` where Redis nodes were given as sentinels.
   * At the signal's timeout with the code that says why there is no master.
   *
   * @example
   * const { host, port } = await resolver.master({ signal: AbortSignal.timeout(2000) });
   */
  master(options?: MasterOptions): Promise<NodeAddress>;
  /**
   * Returns the reason why there is no usable master right now, without waiting. Returns `undefined` if there is one.
   *
   * @example
   * const problem = resolver.diagnose();
   * if (problem) console.warn(problem.code, problem.message);
   */
  diagnose(): SwitchmasterError | undefined;
  /** The healthy replicas: they are up, and linked to the master if there is one. */
  replicas(): readonly Replica[];
  /** The address to dial for an announced one, by the option `mapAddress`. */
  mapAddress(address: NodeAddress): NodeAddress;
  /**
   * A net or TLS socket whose peer has just said the right `ROLE`, authenticated with the credentials in
   * `node`, if any, and on RESP2. Waits and throws as {@link Resolver.master}. It is the caller's to close.
   *
   * @example
   * const socket = await resolver.connect({ signal: AbortSignal.timeout(2000) });
   * socket.write('PING\r\n');
   */
  connect(options?: ConnectOptions): Promise<Socket>;
  /** Tells `follower` of every failover until the returned function is called. */
  follow(follower: Follower): () => void;
  /**
   * Reports that a client met READONLY, a refused connection or a deadline at `address`. The resolver asks the master
   * and the sentinels at once, and moves only if they confirm a change. After NOREPLICAS, `topology.lacksReplicas` says
   * whether the refused command is worth repeating.
   */
  suspect(address: NodeAddress, error?: unknown): void;
  /** Calls `listener` at each event; returns its undo. */
  on<Name extends keyof ResolverEvents>(
    name: Name,
    listener: (event: ResolverEvents[Name]) => void,
  ): () => void;
  off<Name extends keyof ResolverEvents>(name: Name, listener: (event: ResolverEvents[Name]) => void): void;
  /** Ends everything: waiting calls are rejected with `CLOSED`, followers hear no more. A shared set stays open. */
  close(): Promise<void>;
}
