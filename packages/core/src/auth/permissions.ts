type Command = readonly (string | number)[];

/** A piece of information to get from a server, such as its role. */
export interface Query {
  /** Alternative commands that provide it, in order of preference. */
  readonly variants: readonly [Command, ...Command[]];
  /** What works less well without it. `undefined` means that the query is required. */
  readonly degradation?: string;
}

/** A command that the resolver would like to use, but that a server denies or does not support. */
export interface Restriction {
  readonly server: 'sentinel' | 'node';
  /** The command, such as `SENTINEL MASTER`. */
  readonly command: string;
  /** The ACL rule that would allow the command. `undefined` if the server does not support the command. */
  readonly right: string | undefined;
  /** Names the server and the command, and explains the consequence and the fix. */
  readonly message: string;
}
