import type { NodeAddress } from '@switchmaster/core';

export const subscriptions = [
  'subscribe',
  'unsubscribe',
  'pSubscribe',
  'pUnsubscribe',
  'sSubscribe',
  'sUnsubscribe',
] as const;

export type Subscription = (typeof subscriptions)[number];

/** The members of an ordinary client that this folder uses. */
export interface Client extends Record<Subscription, (...args: readonly unknown[]) => Promise<unknown>> {
  /** The address of its node. */
  readonly options: { readonly socket: NodeAddress };
  readonly isOpen: boolean;
  readonly isReady: boolean;
  on(event: 'error', listener: (error: Error) => void): unknown;
  on(event: string, listener: () => void): unknown;
  off(event: string, listener: () => void): unknown;
  withCommandOptions(options: object): Client;
  scanIterator(options?: object): AsyncGenerator;
  connect(): Promise<unknown>;
  close(): Promise<unknown>;
  destroy(): void;
  /** Forgets a `WATCH`, the database and the like. */
  resetIfDirty?(): Promise<unknown> | undefined;
}

export type Command<T> = (client: Client) => Promise<T>;

export interface Pool {
  readonly isOpen: boolean;
  on(event: 'error', listener: (error: Error) => void): unknown;
  connect(): Promise<unknown>;
  execute(run: (client: Client) => Promise<void>): Promise<void>;
  close(): Promise<void>;
  destroy(): void;
}
