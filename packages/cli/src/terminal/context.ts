import type { Readable } from 'node:stream';
import { exitCodes, type ExitCode } from './exit-code.ts';

/** An output stream. A terminal also has a size. */
export interface Stream {
  readonly isTTY?: boolean | undefined;
  readonly columns?: number | undefined;
  readonly rows?: number | undefined;
  write(text: string): unknown;
}

/** The environment of one run. Commands use it instead of `process`, so that tests can run them in-process. */
export interface Context {
  readonly stdin: Readable & { readonly isTTY?: boolean | undefined };
  readonly stdout: Stream;
  readonly stderr: Stream;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Aborted on Ctrl-C, SIGTERM and SIGHUP to request a clean shutdown. A second signal exits immediately. */
  readonly signal: AbortSignal;
  /** Aborted when stdout is closed, as in `watch | head`. */
  readonly stdoutClosed: AbortSignal;
  /** Set by the command that ran. */
  exitCode: ExitCode;
  /** Set while a command changes a deployment. A second signal is then ignored. */
  mustFinish: boolean;
  /** Set by a command that keeps running when its terminal closes. */
  ignoresHangup?: boolean;
  /** Whether one password is used for all servers, some of which may not require it. */
  hasSharedPassword: boolean;
  /** What to try if no sentinel responds. */
  unreachableHint?: string;
  /** Replaces core's option names in a message with the flags, variables or config keys that the user set. */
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
