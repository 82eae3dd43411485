import { withRemainingTimeout } from '@switchmaster/core/adapter';
import type { Command } from '../command.ts';
import type { Rule } from './rule.ts';

/** A blocking command is sent again with the rest of its timeout, so that it ends when its caller expects it. */
export function blockingRule(command: Command, now: () => number = () => performance.now()): Rule {
  const given = [command.name, ...(command.args as (string | Uint8Array)[])];
  let since: number | undefined;
  return () => {
    since ??= now();
    const elapsedMs = now() - since;
    const [, ...args] = (elapsedMs > 0 && withRemainingTimeout(given, elapsedMs)) || given;
    command.args.splice(0, Infinity, ...args);
    return undefined;
  };
}
