import { setMaxListeners } from 'node:events';
import { Readable } from 'node:stream';
import { initialState, type Context } from '../src/terminal/context.ts';
import type { ExitCode } from '../src/terminal/exit-code.ts';
import { run } from '../src/main.ts';

/** The output of one run. */
export interface Written {
  stdout: string;
  stderr: string;
}

/** A context with no terminal, an empty environment and empty stdin. */
export function aContext(more: Partial<Context> = {}): { context: Context; written: Written } {
  const written: Written = { stdout: '', stderr: '' };
  const context: Context = {
    stdin: Readable.from([]),
    stdout: { write: (text) => (written.stdout += text) },
    stderr: { write: (text) => (written.stderr += text) },
    env: {},
    signal: new AbortController().signal,
    stdoutClosed: new AbortController().signal,
    ...initialState,
    ...more,
  };
  // As in `bin.ts`.
  setMaxListeners(0, context.signal);
  return { context, written };
}

/** Runs the CLI in this process. */
export async function runProgram(
  argv: readonly string[],
  more?: Partial<Context>,
): Promise<Written & { code: ExitCode }> {
  const { context, written } = aContext(more);
  const code = await run(argv, context);
  return { code, ...written };
}
