import { parseSetting } from '@switchmaster/core/internal';
import { type Command, Option } from 'commander';
import { asSentinelUrl } from './names.ts';
import type { SettingPath } from './origin.ts';
import { kinds, type Kind, type ServerSettings, type Settings } from './settings.ts';

export const defaultTimeoutMs = 2000;

/** Adds the flags that say which deployment a command is about, and how to get in. */
export function addConnectionFlags(command: Command): void {
  const add = (flags: string, description: string): void =>
    void command.addOption(new Option(flags, description).helpGroup('Connection:'));
  const addList = (flags: string, description: string): void =>
    void command.addOption(new Option(flags, description).argParser(append).helpGroup('Connection:'));

  addList('-s, --sentinel <host:port>', 'a sentinel; repeat it, or use commas');
  add('-n, --name <name>', "the master's name in the sentinels' configuration");
  add('-h, --host <host>', 'a sentinel, as in redis-cli; -h alone prints help');
  add('-p, --port <port>', 'the port of --host (default: 26379)');
  add(
    '-a, --pass <password>',
    'for sentinels and nodes; other users can see it, so prefer REDISCLI_AUTH or a file',
  );
  add('-u, --url <url>', 'sentinels and name: redis+sentinel://s1:26379,s2:26379/mymaster');
  for (const kind of kinds) {
    add(`--${kind}-username <name>`, `ACL user at the ${kind}s`);
    add(`--${kind}-password-file <file>`, 'file with the password, - for stdin');
    add(`--${kind}-tls`, `speak TLS to the ${kind}s`);
    add(`--${kind}-ca <file>`, `authorities to trust, implies --${kind}-tls`);
    add(`--${kind}-cert <file>`, 'certificate to show');
    add(`--${kind}-key <file>`, 'its private key');
    add(`--${kind}-servername <name>`, 'name to expect in their certificates');
  }
  addList('--map-address <from=to>', 'dial another address than the announced one (NAT)');
  add('--timeout-ms <ms>', `deadline of each connection and answer (default: ${defaultTimeoutMs})`);
  add('-c, --config <file>', 'config file, or a sentinel.conf (default: the nearest switchmaster.json)');
}

function append(text: string, before: string[] = []): string[] {
  return [...before, text];
}

export function settingsFromFlags(command: Command): Settings & { readonly config?: string } {
  const {
    host,
    port,
    pass,
    name,
    url,
    sentinel = [],
    mapAddress,
    timeoutMs,
    config,
  } = command.opts<{
    readonly host?: string;
    readonly port?: string;
    readonly pass?: string;
    readonly name?: string;
    readonly url?: string;
    readonly sentinel?: string[];
    readonly mapAddress?: string[];
    readonly timeoutMs?: string;
    readonly config?: string;
  }>();
  const hasAddress = host !== undefined || port !== undefined;
  const sentinels = [...sentinel, ...(hasAddress ? [joinHostPort(host, port)] : [])];
  return {
    ...(name !== undefined && { name }),
    ...(url !== undefined && { url }),
    ...(sentinels.length > 0 && { sentinels: sentinels.map(asSentinelUrl) }),
    ...(pass !== undefined && { auth: pass }),
    ...(mapAddress !== undefined && {
      mapAddress: parseSetting.mappings(mapAddress.join(','), '--map-address'),
    }),
    ...(timeoutMs !== undefined && { timeoutMs: parseSetting.milliseconds(timeoutMs, '--timeout-ms') }),
    ...(config !== undefined && { config }),
    sentinel: serverFromFlags(command, 'sentinel'),
    node: serverFromFlags(command, 'node'),
  };
}

function joinHostPort(host = '127.0.0.1', port = '26379'): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}

/** `--node-password-file` is kept by commander as `nodePasswordFile`. */
function serverFromFlags(command: Command, kind: Kind): ServerSettings {
  const prefix = new RegExp(`^${kind}(?=[A-Z])`);
  const own = Object.entries<unknown>(command.opts()).filter(([key]) => prefix.test(key));
  const renamed = own.map(([key, value]): [string, unknown] => {
    const name = key.replace(prefix, '');
    return [name.charAt(0).toLowerCase() + name.slice(1), value];
  });
  return Object.fromEntries(renamed) as ServerSettings;
}

/** `node.passwordFile` is given as `--node-password-file`. */
export function flagOf(path: SettingPath): string {
  if (path === 'sentinels') return '--sentinel';
  if (path === 'auth') return '--pass';
  return `--${path.replace('.', '-').replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
}
