import type { Args, Value } from '../resp.ts';
import type { Node } from './node.ts';

/** What the real server gets for a command, and what the client gets for its reply. */
export interface Translation {
  readonly args: Args;
  readonly rewrite?: (reply: string) => string;
  /** The timeout of a blocking command. The relay keeps it, because time is virtual. */
  readonly timeoutMs?: number;
}

/** A real server stays in these states only by running in a loop, so the relay replies in its place. */
const refusals = {
  BUSY: {
    exempt: 'allow_busy',
    text: 'BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE.',
  },
  LOADING: { exempt: 'loading', text: 'LOADING Redis is loading the dataset in memory' },
} as const;

const timeoutUnitsMs: Readonly<Record<string, number>> = { BLMOVE: 1000, WAIT: 1 };

export function translate(
  name: string,
  args: Args,
  node: Node,
  flags: Map<string, readonly Value[]>,
): Translation {
  const refusal = node.refusal && refusals[node.refusal];
  const own = refusal && flagsOf(name, args, flags);
  if (refusal && own && !own.includes(refusal.exempt)) return refuse(name, refusal.text);
  if (name === 'INFO') return { args, rewrite: (reply) => (/^[$=]/.test(reply) ? node.info : reply) };
  if (name === 'ROLE') return { args, rewrite: (reply) => (reply.startsWith('*') ? node.role : reply) };
  if (name === 'SSCAN')
    return { args: ['FCALL_RO', 'page', '0', args[2] ?? '', `${node.name.charCodeAt(0)}`] };
  const unitMs = timeoutUnitsMs[name];
  return unitMs ? { args: [...args.slice(0, -1), '0'], timeoutMs: Number(args.at(-1)) * unitMs } : { args };
}

/** A server rejects an unknown command or subcommand before it checks its own state. */
function flagsOf(
  name: string,
  args: Args,
  flags: Map<string, readonly Value[]>,
): readonly Value[] | undefined {
  const hasSubcommands = flags.has(`${name}|help`.toLowerCase());
  return flags.get((hasSubcommands ? `${name}|${args[1]}` : name).toLowerCase());
}

/** The substitutes have the same effect on an open transaction as the refusal. */
function refuse(name: string, text: string): Translation {
  return name === 'EXEC'
    ? { args: ['DISCARD'], rewrite: () => `-EXECABORT Transaction discarded because of: ${text}\r\n` }
    : { args: ['REFUSED'], rewrite: () => `-${text}\r\n` };
}
