import type { ResolverOptions } from '@switchmaster/core';

/**
 * The resolver options of `createSentinel()`. In a variable without `as const`, TypeScript widens their values to `string`
 * and `boolean`, so those types are accepted, and the values are checked at run time.
 */
export type SentinelFailoverOptions = {
  [Name in keyof Pick<ResolverOptions, 'switchOn' | 'hold' | 'onMinority' | 'discoveryTimeoutMs'>]: Widened<
    ResolverOptions[Name]
  >;
} & {
  // An application's own configuration can have these names too, with values from the environment.
  [Name in keyof Pick<ResolverOptions, 'connectTimeoutMs' | 'commandTimeoutMs'>]:
    | ResolverOptions[Name]
    | string
    | null;
};

/** `string & {}` keeps the editor's suggestions. */
type Widened<Value> = Value extends string ? Value | (string & {}) : Value extends false ? boolean : Value;
