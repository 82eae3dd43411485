import type { Duplex } from 'node:stream';
import type { NodeAddress } from '../address.ts';

/**
 * A connection to whichever server is the master: write RESP commands to it, and read the replies. It emits these events
 * besides those of a `Duplex`:
 *
 * - `connect`: the first server was reached. Commands may be written before that.
 * - `hold`: new commands are queued until a server is available.
 * - `release`: the hold has ended, and queued commands are sent.
 * - `move` (address): the session continues on another connection.
 * - `disconnect` (error): with `reconnect`, the connection was lost. `move` follows.
 * - `auth` (credentials): the server accepted the client's `AUTH` or `HELLO … AUTH`.
 *
 * After `end()`, queued commands wait up to 500 ms for a server, unless one of them is a blocking write, such
 * as `BLPOP`.
 */
export interface FailoverStream extends Duplex {
  /** Whether new commands would wait for a server. */
  readonly isHeld: boolean;
  /** The announced address of the current or last server. */
  readonly address: NodeAddress | undefined;
  readonly remoteAddress: string | undefined;
  readonly remotePort: number | undefined;
  /** Whether the connection uses TLS. */
  readonly encrypted: boolean;
  /** How many commands have no reply yet. */
  readonly pending: number;
  /**
   * How many of the most recently written commands are known not to have run. After `close`, they can safely be resent
   * on another stream.
   */
  readonly unsent: number;
  /** The size of the commands that no server has received. */
  readonly queuedBytes: number;
  /** The size of the replies that were received from a server, but not read from the stream. */
  readonly unreadBytes: number;
  /** The connection error, if the stream closed because its server connection was lost. */
  readonly lostBy: Error | undefined;
  /** With `readReplicas`: sends the commands that are written in this tick to the master. */
  preferMaster(): void;
  /** As for a socket. */
  ref(): this;
  /** As for a socket. */
  unref(): this;
  /** As for a socket. */
  setKeepAlive(enable?: boolean, initialDelay?: number): this;
  /** Does nothing: connections never use Nagle's algorithm. */
  setNoDelay(): this;
}

/** The callbacks through which the engine reports to its stream. */
export interface EngineClient {
  onData(bytes: Buffer): void;
  onConnect(address: NodeAddress | undefined, hasMoved: boolean): void;
  /** Called when the server connection is lost but the stream stays open. */
  onDisconnect(error: Error): void;
  /** Called at the end of each processing step. */
  onAdvanced(): void;
  /** `isLoss` is true if an established connection was lost, and false if connecting failed. */
  onClose(error: Error | undefined, isLoss: boolean): void;
}
