import type { Args } from '../protocol/request.ts';

/** These are restored first, in this order. The others follow in the order in which they were set. */
const first = ['auth', 'hello', 'select'];

const clientSettings = new Set(['setname', 'tracking', 'no-evict', 'no-touch', 'import-source']);

/** The user, protocol, database, name and modes of a connection, each as the command that sets it. */
export class Settings {
  /** Incremented whenever a setting changes. */
  version = 0;
  /** Whether the client uses client-side caching. */
  isTracking = false;
  readonly #commands = new Map<string, Args>();

  get size(): number {
    return this.#commands.size;
  }

  get isResp3(): boolean {
    return this.#commands.get('hello')?.[1] === '3';
  }

  get name(): string | undefined {
    return this.#commands.get('setname')?.[2];
  }

  get auth(): Args | undefined {
    return this.#commands.get('auth');
  }

  /** Applies a command that the server has run. Ignores commands that set nothing. */
  apply(args: Args): void {
    for (const [key, command] of settingsOf(args)) {
      if (key.startsWith('tracking')) this.#setTracking(command[2]?.toLowerCase() === 'on');
      this.#commands.delete(key);
      this.#commands.set(key, command);
      this.version++;
    }
  }

  clear(): void {
    this.#commands.clear();
    this.isTracking = false;
    this.version++;
  }

  /** The commands that restore the settings on a new connection. */
  toCommands(): Args[] {
    const keys = [...first, ...[...this.#commands.keys()].filter((key) => !first.includes(key))];
    const commands = keys.map((key) => this.#commands.get(key)).filter((command) => command !== undefined);
    // The client ID after REDIRECT belongs to the old server.
    return commands.filter((command) => !/^client,tracking,.*\bredirect,/i.test(command.join()));
  }

  #setTracking(isOn: boolean): void {
    this.isTracking = isOn;
    if (!isOn)
      for (const key of this.#commands.keys()) if (key.startsWith('tracking')) this.#commands.delete(key);
  }
}

function settingsOf(args: Args): [key: string, command: Args][] {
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

/** Splits `HELLO 3 AUTH user password SETNAME name` into separate `HELLO`, `AUTH` and `CLIENT SETNAME` commands. */
function splitHello([, protocol = '', ...options]: Args): [string, Args][] {
  const settings: [string, Args][] = [['hello', ['HELLO', protocol]]];
  for (let at = 0; at < options.length;) {
    const isAuth = options[at]?.toLowerCase() === 'auth';
    const values = options.slice(at + 1, at + (isAuth ? 3 : 2));
    settings.push(isAuth ? ['auth', ['AUTH', ...values]] : ['setname', ['CLIENT', 'SETNAME', ...values]]);
    at += 1 + values.length;
  }
  return settings;
}
