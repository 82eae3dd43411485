/** Runs a Lua script on one key. The libraries take the arguments of `EVAL` in different forms. */
export type RunScript = (script: string, key: string, args: string[]) => Promise<unknown>;

/** The token of a `RunScript` on the default client. */
export const RUN_SCRIPT = Symbol('RUN_SCRIPT');
