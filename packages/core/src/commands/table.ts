import { blocking, idempotent, others, reads, writes } from './server-commands.ts';

/**
 * - `read`: changes nothing, and a replica may answer it.
 * - `write`: may change data.
 * - `none`: changes no data and is safe to resend, but is never routed to a replica.
 * - `other`: changes no data, but must not run twice, such as `PUBLISH`.
 */
export type Effect = 'read' | 'write' | 'none' | 'other';

/** Commands that change or depend on the state of their connection or server. */
const stateful = {
  // Not PHPATHSCAN, whose cursor encodes the last path and is valid on every server.
  scan: 'scan hscan sscan zscan phscan',
  script: 'eval eval_ro evalsha evalsha_ro script',
  setting: 'auth hello select readonly readwrite himport',
  client: 'client',
  subscription: 'subscribe psubscribe ssubscribe unsubscribe punsubscribe sunsubscribe',
  replication: 'sync psync',
  wait: 'wait waitaof',
  monitor: 'monitor',
  reset: 'reset',
  quit: 'quit',
  multi: 'multi',
  exec: 'exec',
  discard: 'discard',
  watch: 'watch',
  unwatch: 'unwatch',
} as const;

/** The kind `invalid` marks input that is not valid RESP. */
export type CommandKind = keyof typeof stateful | 'data' | 'invalid';

export interface CommandInfo {
  /** In lowercase. */
  readonly name: string;
  readonly effect: Effect;
  readonly kind: CommandKind;
  /** Whether it changes no data, but its reply depends on the data. That reply can be stale, or show a later write. */
  readonly readsData: boolean;
  /** Whether the command can block, like `BLPOP`. */
  readonly isBlocking: boolean;
  /** `false` if the command is not in the table. It is treated as a write until `COMMAND INFO` has described it. */
  readonly isKnown: boolean;
}

/** Overrides for commands whose `COMMAND` flags do not reflect how they must be handled in a failover. */
const corrections: Readonly<Record<string, Effect>> = {
  exec: 'write',
  monitor: 'none',
  cluster: 'other',
  // A cursor is valid on one server only, and XREAD may wait for a write to the master.
  ...Object.fromEntries(split(`${stateful.scan} arscan xread`).map((name) => [name, 'none'])),
};

/** Module commands that some versions flag as `readonly`, although they change the server or block. */
const moduleCommands: Readonly<Record<string, Effect>> = {
  'cf.compact': 'write',
  'ft.aliasadd': 'write',
  'ft.aliasdel': 'write',
  'ft.aliasupdate': 'write',
  'ft.dictadd': 'write',
  'ft.dictdel': 'write',
  'ft.config': 'other',
  'ts.read': 'other',
};

/** The commands that read data, but stay on the master. */
const masterReads = new Set(split(`${stateful.scan} arscan memory object ts.read xinfo xread`));

const kinds = new Map(
  Object.entries(stateful).flatMap(([kind, names]) =>
    split(names).map((name) => [name, kind as CommandKind]),
  ),
);
const blockingNames = new Set([...split(blocking), 'ts.read']);

/** Contains each name in lowercase and uppercase, so that most lookups need no case conversion. */
const table = new Map<string, CommandInfo>();
const lists = { read: reads, write: writes, none: idempotent, other: others } satisfies Record<
  Effect,
  string
>;
for (const [effect, names] of Object.entries(lists)) {
  for (const name of split(names))
    add(name, corrections[name] ?? (effect as Effect), blockingNames.has(name));
}
for (const [name, effect] of Object.entries(moduleCommands)) add(name, effect, blockingNames.has(name));
const maxTableSize = table.size + 4000;

/** Looks a command up by its name, in any case. */
export function commandInfo(name: string): CommandInfo {
  return table.get(name) ?? table.get(name.toLowerCase()) ?? unknown(name.toLowerCase());
}

/** Adds an unknown command, such as a module command, to the table. `reply` is the raw reply to `COMMAND INFO name`. */
export function learnCommand(name: string, reply: string): void {
  if (!/^\*1\r\n\*\d/.test(reply) || table.has(name) || table.size >= maxTableSize) return;
  const has = (flag: string): boolean => reply.includes(`\r\n+${flag}\r\n`);
  const isRead = has('readonly') && !has('write');
  // Module reads that block or use a server-specific cursor must not be routed to a replica.
  const staysOnMaster = has('blocking') || /scan|cursor|aggregate/.test(name);
  add(name, isRead ? (staysOnMaster ? 'other' : 'read') : 'write', has('blocking'), isRead);
}

function add(
  name: string,
  effect: Effect,
  isBlocking: boolean,
  readsData: boolean = effect === 'read' || masterReads.has(name),
): void {
  const info = { name, effect, kind: kinds.get(name) ?? 'data', readsData, isBlocking, isKnown: true };
  table.set(name, info).set(name.toUpperCase(), info);
}

function unknown(name: string): CommandInfo {
  return {
    name,
    effect: 'write',
    kind: kinds.get(name) ?? 'data',
    readsData: false,
    isBlocking: false,
    isKnown: false,
  };
}

function split(names: string): string[] {
  return names.trim().split(/\s+/);
}
