import tab from '@bomb.sh/tab/commander';
import type { Command } from 'commander';
import { completeNames, NamesOption } from '../../options/names-option.ts';

const installation = `
Examples:
  switchmaster completion bash >> ~/.bashrc    # needs bash-completion
  switchmaster completion zsh > "\${fpath[1]}/_switchmaster"
  switchmaster completion fish > ~/.config/fish/completions/switchmaster.fish`;

/**
 * Adds `completion <shell>`, which prints a completion script, and the hidden `complete`, which that script runs on
 * Tab. Call it after all other commands are registered.
 */
export function registerCompletion(program: Command): void {
  const completions = tab(program, { completionCommandName: 'completion' });
  findCommand(program, 'completion')
    ?.summary('print a shell completion script')
    .description('Prints a completion script for bash, zsh, fish or powershell.')
    .addHelpText('after', installation);
  for (const command of program.commands) {
    for (const option of command.options.filter((one) => one instanceof NamesOption)) {
      completions.commands.get(command.name())?.option(option.name(), option.description, (offer) => {
        const names = completeNames(currentWord(findCommand(program, 'complete')), option.known);
        for (const { name, summary } of names) offer(name, summary);
      });
    }
  }
}

/** The word before the cursor, or what follows `--flag=` in it. */
function currentWord(complete: Command | undefined): string {
  return (complete?.args.at(-1) ?? '').replace(/^-[^=]*=/, '');
}

function findCommand(program: Command, name: string): Command | undefined {
  return program.commands.find((command) => command.name() === name);
}
