import { withRemainingTimeout } from '@switchmaster/core/adapter';

/** Which argument of GLIDE's methods is a timeout in seconds. */
const timeouts: Readonly<Record<string, number>> = {
  ...{ blpop: 1, brpop: 1, bzpopmin: 1, bzpopmax: 1 },
  ...{ blmpop: 2, bzmpop: 2, blmove: 4 },
};

/** Which argument has the option `block`, in milliseconds. */
const blocks: Readonly<Record<string, number>> = { xread: 1, xreadgroup: 3 };

/**
 * The arguments of a method that has waited for so long at a server, for the next server: the rest of its timeout.
 * `undefined` for a method that does not wait.
 */
export function stillBlocking(
  name: string,
  args: readonly unknown[],
  elapsedMs: number,
): unknown[] | undefined {
  if (name === 'customCommand') {
    const [words = [], ...options] = args as [string[]?, ...unknown[]];
    const rest = withRemainingTimeout(words, elapsedMs);
    return rest && [rest, ...options];
  }
  const at = timeouts[name];
  if (at !== undefined) return args.with(at, restOf(Number(args[at]) * 1000, elapsedMs) / 1000);
  const options = args[blocks[name] ?? -1] as { readonly block?: number } | undefined;
  if (options?.block === undefined) return undefined;
  return args.with(blocks[name] ?? 0, { ...options, block: restOf(options.block, elapsedMs) });
}

function restOf(timeoutMs: number, elapsedMs: number): number {
  const [, , rest] = withRemainingTimeout(['XREAD', 'BLOCK', `${timeoutMs}`], elapsedMs) ?? [];
  return Number(rest);
}
