import type { ConnectionOptions } from '../../../options/connection.ts';

/** What the drill needs from a Redis client. */
export interface Client {
  /** Resolves when the server acknowledges the write. */
  set(key: string, value: string, ttlSeconds: number): Promise<unknown>;
  /** Does not wait for in-flight commands. */
  close(): Promise<void> | void;
}

export interface ClientSetup {
  readonly deployment: ConnectionOptions;
  /** The name of its connections in `CLIENT LIST`. */
  readonly connectionName: string;
  /** The value of `--client-options`. */
  readonly options: Readonly<Record<string, unknown>>;
}

export type Connect = (setup: ClientSetup) => Promise<Client>;
