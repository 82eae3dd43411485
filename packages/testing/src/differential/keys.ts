import type { Args } from './types.ts';

/** Replaces the `@` that marks a key in a step's arguments with the program's own key prefix. */
export function withKeys(args: Args, prefix: string): Args {
  return args.map((arg) => (arg.startsWith('@') ? prefix + arg.slice(1) : arg));
}

export function formatArgs(args: Args): string {
  return withKeys(args, '')
    .map((arg) => `'${arg.replaceAll('\n', ' ')}'`)
    .join(', ');
}

export function formatCommands(commands: readonly Args[]): string {
  return `[${commands.map((args) => `[${formatArgs(args)}]`).join(', ')}]`;
}
