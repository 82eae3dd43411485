/** The parts of an ioredis command that the adapter uses. ioredis writes it again if its connection closed before the reply. */
export interface Command {
  name: string;
  /** Texts and bytes, as they are sent. */
  readonly args: unknown[];
  /** Whether it is part of a pipeline that has a transaction of its own. */
  readonly inTransaction?: boolean;
  readonly promise: Promise<unknown>;
  resolve(reply: unknown): void;
  reject(error: Error): void;
  toWritable(connection: object): string | Uint8Array;
}
