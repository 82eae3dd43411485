import { readFileSync } from 'node:fs';
import { Command, CommanderError } from 'commander';
import { normalizeHelpFlag } from './options/argv.ts';
import { registerCompletion } from './commands/completion/command.ts';
import type { Context } from './terminal/context.ts';
import { registerDoctor } from './commands/doctor/command.ts';
import { registerDrill } from './commands/drill/command.ts';
import { errorJson, exitCodeOf, messageOf, withoutPasswords } from './terminal/errors.ts';
import { exitCodes, type ExitCode } from './terminal/exit-code.ts';
import { registerGuard } from './commands/guard/command.ts';
import { hasColors, helpWidth } from './terminal/output.ts';
import { registerPause, registerResume } from './commands/pause/command.ts';
import { registerProxy } from './commands/proxy/command.ts';
import { printable, printableJson } from './terminal/quote.ts';
import { registerRepair } from './commands/repair/command.ts';
import { registerSwitchover } from './commands/switchover/command.ts';
import { registerWatch } from './commands/watch/command.ts';

const epilogue = `
Exit codes:
  0    success
  1    a fault was found, or the command failed
  2    invalid usage
  3    no sentinel responds, or no sentinel monitors the master name
  130  interrupted

Connection settings come from flags, then the environment, then a config file.
"switchmaster doctor --help" lists the flags.`;

/** Builds the program. Each command lives in its own folder. */
export function createProgram(context: Context, argv: readonly string[] = []): Command {
  const program = new Command('switchmaster')
    .description('Diagnose and operate Redis and Valkey Sentinel deployments.')
    .version(version, '-V, --version', 'print the version')
    .helpOption('-h, --help', 'print help')
    .helpCommand('help [command]', 'print help for a command')
    .configureOutput({
      writeOut: (text) => context.stdout.write(text),
      writeErr: (text) => context.stderr.write(text),
      outputError: (text, write) => write(withoutPasswords(text, argv)),
      getOutHelpWidth: () => helpWidth,
      getErrHelpWidth: () => helpWidth,
      getOutHasColors: () => hasColors(context.stdout, context.env),
      getErrHasColors: () => hasColors(context.stderr, context.env),
    })
    .addHelpText('after', epilogue)
    .showHelpAfterError('(add --help to list the options)')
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

/** Runs one command line. Never throws, and never exits the process. */
export async function run(argv: readonly string[], context: Context): Promise<ExitCode> {
  try {
    await createProgram(context, argv).parseAsync(normalizeHelpFlag(argv), { from: 'user' });
    return context.exitCode;
  } catch (error) {
    const exitCode = exitCodeOf(error, context.signal);
    if (exitCode === exitCodes.ok) return exitCode;
    const message =
      error instanceof CommanderError ? withoutPasswords(error.message, argv) : messageOf(error, context);
    // Commander has printed its own error already.
    if (!(error instanceof CommanderError) && exitCode !== exitCodes.interrupted)
      context.stderr.write(`error: ${printable(message)}\n`);
    if (argv.includes('--json'))
      context.stdout.write(`${printableJson(JSON.stringify(errorJson(error, message, context.signal)))}\n`);
    return exitCode;
  }
}

// This relative path works from both `src` and `dist`.
const manifest = readFileSync(new URL('../package.json', import.meta.url), 'utf8');

const { version } = JSON.parse(manifest) as { readonly version: string };
