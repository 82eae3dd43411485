import { parseSetting } from '@switchmaster/core/internal';
import { type Command, Option } from 'commander';
import type { SettingPath } from './origin.ts';
import { kinds, type Kind, type ServerSettings, type Settings } from './settings.ts';
import { asSentinelUrl } from './url.ts';

export const defaultTimeoutMs = 2000;

/** The flags of redis-cli that apply to both kinds of server, unless a flag for one kind is set. */
const sharedFlags = new Map([
  ['tls', 'tls'],
  ['ca', 'cacert'],
  ['cert', 'cert'],
  ['key', 'key'],
]);

/** Adds the flags for the addresses, credentials and TLS settings of a deployment. */
export function addConnectionFlags(command: Command): void {
  const add = (flags: string, description: string): void =>
    void command.addOption(new Option(flags, description).helpGroup('Connection:'));
  const addList = (flags: string, description: string): void =>
    void command.addOption(new Option(flags, description).argParser(append).helpGroup('Connection:'));

  addList('-s, --sentinel <host:port>', 'sentinel address (repeatable, or comma-separated)');
  add('-n, --name <name>', 'master name, as in "sentinel monitor"');
  add('-h, --host <host>', 'sentinel host (-h alone prints help)');
  add('-p, --port <port>', 'sentinel port (default: 26379)');
  add(
    '-a, --pass <password>',
    'password for sentinels and nodes; visible to other users, so prefer REDISCLI_AUTH or a file',
  );
  add('--tls', 'use TLS for sentinels and nodes');
  add('--cacert <file>', 'CA certificates for both (implies TLS)');
  add('--cert <file>', 'client certificate for both');
  add('--key <file>', 'private key of that certificate');
  add('-u, --url <url>', 'sentinels and master name, as in redis+sentinel://s1,s2/mymaster');
  for (const kind of kinds) {
    add(`--${kind}-username <name>`, `ACL user for the ${kind}s`);
    add(`--${kind}-password-file <file>`, 'password file, or - for stdin');
    add(`--${kind}-tls`, `use TLS for the ${kind}s`);
    add(`--${kind}-ca <file>`, 'CA certificates (implies TLS)');
    add(`--${kind}-cert <file>`, 'client certificate');
    add(`--${kind}-key <file>`, 'private key of the client certificate');
    add(`--${kind}-servername <name>`, 'name to verify in server certificates');
  }
  add('--no-node-tls', 'allow nodes without TLS behind TLS sentinels');
  addList('--map-address <from=to>', 'replace an announced address (NAT)');
  add('--timeout-ms <ms>', `connect and command timeout (default: ${defaultTimeoutMs})`);
  add('-c, --config <file>', 'config file or sentinel.conf (default: the nearest switchmaster.json)');
}

function append(text: string, previous: string[] = []): string[] {
  return [...previous, text];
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
  parseSetting.checkMasterName(name, '--name');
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

/** Commander stores `--node-password-file` as `nodePasswordFile`. */
function serverFromFlags(command: Command, kind: Kind): ServerSettings {
  const prefix = new RegExp(`^${kind}(?=[A-Z])`);
  const entries = Object.entries<unknown>(command.opts()).filter(([key]) => prefix.test(key));
  const renamed = entries.map(([key, value]): [string, unknown] => {
    const name = key.replace(prefix, '');
    return [name.charAt(0).toLowerCase() + name.slice(1), value];
  });
  const shared = [...sharedFlags].map(([key, flag]): [string, unknown] => [
    key,
    command.getOptionValue(flag),
  ]);
  return Object.fromEntries([
    ...shared.filter(([, value]) => value !== undefined),
    ...renamed,
  ]) as ServerSettings;
}

/** The flag for a setting: `--node-password-file` for `node.passwordFile`. */
export function flagOf(path: SettingPath, command: Command): string {
  if (path === 'sentinels') return '--sentinel';
  if (path === 'auth') return '--pass';
  const shared = sharedFlags.get(path.split('.')[1] ?? '');
  const own = path.replace(/\.(.)/, (_, letter: string) => letter.toUpperCase());
  if (shared && command.getOptionValue(own) === undefined) return `--${shared}`;
  return `--${path.replace('.', '-').replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
}
