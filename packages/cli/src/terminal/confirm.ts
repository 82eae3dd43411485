import { createInterface } from 'node:readline/promises';
import type { Context } from './context.ts';
import { UsageError } from './errors.ts';
import type { Output } from './output.ts';

interface Consent {
  readonly yes?: boolean | undefined;
}

/** Fails before connecting if there is neither a terminal nor `--yes`. */
export function requireConsent({ stdin }: Context, { yes }: Consent): void {
  if (yes !== true && stdin.isTTY !== true)
    throw new UsageError('stdin is not a terminal, so there is no way to confirm. Pass --yes.');
}

/** Prompts for confirmation. If the user declines, prints that as the command's result. */
export async function confirm(context: Context, output: Output, { yes }: Consent): Promise<boolean> {
  if (yes === true || (await prompt('Continue?', context))) return true;
  output.json({ verdict: 'declined' });
  output.note('Nothing was changed.');
  return false;
}

async function prompt(question: string, { stdin, stderr, signal }: Context): Promise<boolean> {
  stderr.write(`${question} [y/N] `);
  const lines = createInterface({ input: stdin });
  const interrupted = new AbortController();
  // While readline is active, Ctrl-C goes to it instead of the process.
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
