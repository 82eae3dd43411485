import type { Args } from './types.ts';

/** In words of steps, names of keys begin with `@`. Each program has keys of its own. */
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
