import type { Args } from '../protocol/request.ts';

/** A command that changed the connection, and the key of what it changed. */
type Entry = readonly [key: string, command: Args];

/** The user, protocol, database, name and modes of a connection, each as the command that set it. */
export interface Settings {
  /** In their original order, because a later user may lack the permissions of an earlier one. */
  readonly entries: readonly Entry[];
  /** The last `AUTH`. */
  readonly auth: Args | undefined;
  readonly isResp3: boolean;
  /** Whether the client uses client-side caching. */
  readonly isTracking: boolean;
}

export const noSettings: Settings = settingsFrom([]);

const clientSettings = new Set(['setname', 'tracking', 'no-evict', 'no-touch', 'import-source']);

/** Applies a command that the server has run. Returns `settings` itself if the command sets nothing. */
export function withSetting(settings: Settings, args: Args): Settings {
  const changes = entriesOf(args);
  return changes.length === 0 ? settings : settingsFrom(changes.reduce(withEntry, settings.entries));
}

/** Replaces every `AUTH` by `auth`, which comes first. */
export function withOnlyAuth({ entries }: Settings, auth: Args): Settings {
  return settingsFrom([['auth', auth], ...entries.filter(([key]) => key !== 'auth')]);
}

/** The command that set `key`, such as `setname`. */
export function settingOf(entries: readonly Entry[], key: string): Args | undefined {
  return entries.findLast(([other]) => other === key)?.[1];
}

export function userOf(auth: Args | undefined): string {
  return (auth?.length === 3 ? auth[1] : undefined) ?? 'default';
}

/** The commands that restore the settings on a new connection. */
export function settingCommands({ entries }: Settings): Args[] {
  // The client ID after REDIRECT belongs to the old server.
  return entries
    .map(([, command]) => command)
    .filter((args) => !/^client,tracking,.*\bredirect,/i.test(args.join()));
}

function settingsFrom(entries: readonly Entry[]): Settings {
  return {
    entries,
    auth: settingOf(entries, 'auth'),
    isResp3: settingOf(entries, 'hello')?.[1] === '3',
    isTracking: entries.some(turnsTrackingOn),
  };
}

function turnsTrackingOn([key, command]: Entry): boolean {
  return key.startsWith('tracking') && command[2]?.toLowerCase() === 'on';
}

function withEntry(entries: readonly Entry[], entry: Entry): readonly Entry[] {
  const [key] = entry;
  if (key === 'auth') return withAuth(entries, entry);
  const endsTracking = key === 'tracking' && !turnsTrackingOn(entry);
  const others = entries.filter(([other]) => (endsTracking ? !other.startsWith(key) : other !== key));
  return withoutUnusedAuth([...others, entry]);
}

/** A new password for the current user replaces the old one, which may stop working. */
function withAuth(entries: readonly Entry[], entry: Entry): readonly Entry[] {
  const last = entries.findLastIndex(([key]) => key === 'auth');
  const isSameUser = last !== -1 && userOf(entries[last]?.[1]) === userOf(entry[1]);
  return isSameUser ? entries.with(last, entry) : withoutUnusedAuth([...entries, entry]);
}

function withoutUnusedAuth(entries: readonly Entry[]): readonly Entry[] {
  return entries.filter(([key], at) => key !== 'auth' || entries[at + 1]?.[0] !== 'auth');
}

function entriesOf(args: Args): Entry[] {
  const [name = '', subcommand = '', subject = ''] = args.slice(0, 3).map((arg) => arg.toLowerCase());
  switch (name) {
    case 'auth':
    case 'select':
      return [[name, args]];
    case 'readonly':
    case 'readwrite':
      return [['readonly', args]];
    case 'hello':
      return subcommand === '' ? [] : splitHello(args);
    case 'himport':
      return subcommand === 'set' ? [] : [[`himport ${args[2] ?? ''}`, args]];
    case 'client':
      if (subcommand === 'setinfo' || subcommand === 'capa') return [[`${subcommand} ${subject}`, args]];
      // Each call in broadcasting mode adds its prefixes.
      if (subcommand === 'tracking' && args.some((arg) => /^bcast$/i.test(arg)))
        return [[`tracking ${args.slice(3).join(' ')}`, args]];
      return clientSettings.has(subcommand) ? [[subcommand, args]] : [];
    default:
      return [];
  }
}

/** Splits `HELLO 3 AUTH user password SETNAME name` into `AUTH`, `HELLO` and `CLIENT SETNAME`, in that order. */
function splitHello([, protocol = '', ...options]: Args): Entry[] {
  const entries: Entry[] = [['hello', ['HELLO', protocol]]];
  for (let at = 0; at < options.length;) {
    const isAuth = options[at]?.toLowerCase() === 'auth';
    const values = options.slice(at + 1, at + (isAuth ? 3 : 2));
    if (isAuth) entries.unshift(['auth', ['AUTH', ...values]]);
    else entries.push(['setname', ['CLIENT', 'SETNAME', ...values]]);
    at += 1 + values.length;
  }
  return entries;
}
