import type { Args } from '../resp.ts';

/** Something that happens to a server. `id` numbers the client connections of one node. */
export type Operation =
  | { readonly kind: 'send'; readonly id: number; readonly args: Args }
  | { readonly kind: 'close' | 'timeout'; readonly id: number }
  | { readonly kind: 'admin' | 'replicate'; readonly commands: readonly Args[] }
  | { readonly kind: 'demote' }
  | { readonly kind: 'ack' };

/** A command in the replication stream. */
export interface Effect {
  readonly database: string;
  readonly args: Args;
}

/** What an operation makes the server send to clients and to replicas. A `null` text closes the connection. */
export interface Output {
  readonly messages: readonly { readonly id: number; readonly text: string | null }[];
  readonly effects: readonly Effect[];
}
