import type { GlideString } from '@valkey/valkey-glide';
import type { Following } from './following.ts';

/** A call of one of GLIDE's methods. */
export interface Call {
  readonly name: string;
  readonly args: readonly unknown[];
  /** The command and its arguments, where they were given to `customCommand()`. */
  readonly words?: readonly GlideString[] | undefined;
}

/** Runs a call in such a way that another server or connection can take over. */
export type Rule = (following: Following, call: Call) => Promise<unknown>;
