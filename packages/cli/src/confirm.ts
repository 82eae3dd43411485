import { createInterface } from 'node:readline/promises';
import type { Context } from './context.ts';
import { UsageError } from './errors.ts';
import type { Output } from './output.ts';

interface Consent {
  readonly yes?: boolean | undefined;
}

/** Refuses a script without `--yes`, before anything is dialled. */
export function requireConsent({ stdin }: Context, { yes }: Consent): void {
  if (yes !== true && stdin.isTTY !== true)
    throw new UsageError('expected --yes, since there is no terminal to ask on');
}

/** Asks on the terminal before something is changed. A no is the result of the command. */
export async function confirm(context: Context, output: Output, { yes }: Consent): Promise<boolean> {
  if (yes === true || (await prompt('Go on?', context))) return true;
  output.json({ verdict: 'declined' });
  output.note('Nothing was done.');
  return false;
}

async function prompt(question: string, { stdin, stderr, signal }: Context): Promise<boolean> {
  stderr.write(`${question} [y/N] `);
  const lines = createInterface({ input: stdin });
  const interrupted = new AbortController();
  // A terminal that is read line by line hands Ctrl-C to the reader.
  lines.on('SIGINT', () => interrupted.abort());
  try {
    const answer = await lines.question('', { signal: AbortSignal.any([signal, interrupted.signal]) });
    return /^y(es)?$/i.test(answer.trim());
  } catch (error) {
    if (!interrupted.signal.aborted && !signal.aborted) throw error;
    stderr.write('\n');
    return false;
  } finally {
    lines.close();
  }
}
