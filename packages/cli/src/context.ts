import type { Readable } from 'node:stream';
import { exitCodes, type ExitCode } from './exit-code.ts';

/** Where text goes; a terminal also says how large it is. */
export interface Stream {
  readonly isTTY?: boolean | undefined;
  readonly columns?: number | undefined;
  readonly rows?: number | undefined;
  write(text: string): unknown;
}

/** The surroundings of one run. Commands use this in place of `process`. */
export interface Context {
  readonly stdin: Readable & { readonly isTTY?: boolean | undefined };
  readonly stdout: Stream;
  readonly stderr: Stream;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Fires at Ctrl-C, SIGTERM and SIGHUP: end in order. A second signal ends the process at once. */
  readonly signal: AbortSignal;
  /** Fires when nobody reads stdout any more, as in `watch | head`. */
  readonly stdoutClosed: AbortSignal;
  /** Set by the command that ran. */
  exitCode: ExitCode;
  /** Set by a command while it changes a deployment: no second signal ends the process then. */
  mustFinish: boolean;
  /** Set by a command that keeps running when its terminal closes. */
  ignoresHangup?: boolean;
  /** Set when the connection options are read: one password is for all, and some servers may ask for none. */
  hasSharedPassword: boolean;
  /** Set when the connection options are read: names flags, variables and keys where core names its options. */
  translate: (message: string) => string;
}

export function processContext(signal: AbortSignal, stdoutClosed: AbortSignal): Context {
  const { stdin, stdout, stderr, env } = process;
  return { stdin, stdout, stderr, env, signal, stdoutClosed, ...initialState };
}

/** The initial values of the fields that commands set. */
export const initialState: Pick<Context, 'exitCode' | 'mustFinish' | 'hasSharedPassword' | 'translate'> = {
  exitCode: exitCodes.ok,
  mustFinish: false,
  hasSharedPassword: false,
  translate: (message) => message,
};
