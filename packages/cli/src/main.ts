import { readFileSync } from 'node:fs';
import { Command, CommanderError } from 'commander';
import { normalizeHelpFlag } from './argv.ts';
import { registerCompletion } from './completion.ts';
import type { Context } from './context.ts';
import { registerDoctor } from './doctor/command.ts';
import { registerDrill } from './drill/command.ts';
import { errorJson, exitCodeOf, messageOf } from './errors.ts';
import { exitCodes, type ExitCode } from './exit-code.ts';
import { registerGuard } from './guard/command.ts';
import { hasColors, helpWidth } from './output.ts';
import { registerPause, registerResume } from './pause/command.ts';
import { registerProxy } from './proxy/command.ts';
import { printable, printableJson } from './quote.ts';
import { registerRepair } from './repair/command.ts';
import { registerSwitchover } from './switchover/command.ts';
import { registerWatch } from './watch/command.ts';

const epilogue = `
Exit codes: 0 fine, 1 something is wrong or failed, 2 wrong usage, 3 nothing could be asked, 130 interrupted.

Every command takes its connection from flags, from the environment, or from a config file, in this order:
"switchmaster doctor --help" lists them.`;

/** The whole command line. What a command does is in a folder of its own. */
export function createProgram(context: Context): Command {
  const program = new Command('switchmaster')
    .description('Looks after Redis and Valkey Sentinel deployments.')
    .version(version, '-V, --version', 'print the version')
    .helpOption('-h, --help', 'print help')
    .helpCommand('help [command]', 'print help of a command')
    .configureOutput({
      writeOut: (text) => context.stdout.write(text),
      writeErr: (text) => context.stderr.write(text),
      getOutHelpWidth: () => helpWidth,
      getErrHelpWidth: () => helpWidth,
      getOutHasColors: () => hasColors(context.stdout, context.env),
      getErrHasColors: () => hasColors(context.stderr, context.env),
    })
    .addHelpText('after', epilogue)
    .showHelpAfterError('(add --help for the options)')
    .exitOverride();
  const commands = [
    registerDoctor,
    registerWatch,
    registerDrill,
    registerSwitchover,
    registerPause,
    registerResume,
    registerRepair,
    registerProxy,
    registerGuard,
  ];
  for (const register of commands) register(program, context);
  registerCompletion(program);
  return program;
}

/** Runs one command line. Never throws, and never ends the process. */
export async function run(argv: readonly string[], context: Context): Promise<ExitCode> {
  try {
    await createProgram(context).parseAsync(normalizeHelpFlag(argv), { from: 'user' });
    return context.exitCode;
  } catch (error) {
    const exitCode = exitCodeOf(error, context.signal);
    if (exitCode === exitCodes.ok) return exitCode;
    const message = messageOf(error, context);
    // Commander has printed its own error already.
    if (!(error instanceof CommanderError) && exitCode !== exitCodes.interrupted)
      context.stderr.write(`error: ${printable(message)}\n`);
    if (argv.includes('--json'))
      context.stdout.write(`${printableJson(JSON.stringify(errorJson(error, message, context.signal)))}\n`);
    return exitCode;
  }
}

// The same path from `src` and from `dist`.
const manifest = readFileSync(new URL('../package.json', import.meta.url), 'utf8');

export const version: string = (JSON.parse(manifest) as { readonly version: string }).version;
