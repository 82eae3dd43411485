import { dirname, resolve } from 'node:path';
import { UsageError } from '../terminal/errors.ts';
import { parseLine, type Directive, type Line } from './conf-lines.ts';
import { masterNameInUrl } from './url.ts';
import type { SettingPath } from './origin.ts';
import type { Kind, ServerSettings, Settings } from './settings.ts';

/** The directive that each setting comes from, for messages. */
const directives: Readonly<Partial<Record<SettingPath, string>>> = {
  name: 'sentinel monitor',
  sentinels: 'sentinel known-sentinel',
  'node.username': 'sentinel auth-user',
  'node.password': 'sentinel auth-pass',
  'sentinel.username': 'sentinel sentinel-user',
  'sentinel.password': 'requirepass',
  'sentinel.tls': 'tls-port',
  'node.tls': 'tls-replication',
  'sentinel.ca': 'tls-ca-cert-file',
  'sentinel.cert': 'tls-cert-file',
  'sentinel.key': 'tls-key-file',
  'node.ca': 'tls-ca-cert-file',
  'node.cert': 'tls-cert-file',
  'node.key': 'tls-key-file',
};

export function directiveOf(path: SettingPath): string {
  return directives[path] ?? path;
}

/** Whether a config file is a `sentinel.conf` rather than JSON or YAML. */
export function isSentinelConf(lines: readonly Line[]): boolean {
  return lines.some(({ text }) => /^\s*sentinel\s+monitor\s+\S/i.test(text));
}

/**
 * Reads the sentinel addresses and the credentials for nodes and sentinels from a `sentinel.conf`, for each master.
 *
 * @param overrides The settings from flags and the environment. If they contain a master name, it selects one of the
 * masters in the file.
 */
export function settingsFromSentinelConf(
  content: readonly Line[],
  file: string,
  overrides: Settings,
): Settings[] {
  const lines = content.map(parseLine);
  const names = lines.filter((line) => isSentinelDirective(line, 'monitor')).flatMap((line) => line[2] ?? []);
  const wanted = overrides.name ?? masterNameInUrl(overrides.url);
  const hasOtherSentinels = overrides.url !== undefined || overrides.sentinels !== undefined;
  if (hasOtherSentinels && wanted !== undefined && !names.includes(wanted)) return [{}];
  const common = commonSettings(lines, file);
  const linesByName = groupByMaster(lines, names);
  return selectNames(names, file, wanted).map((name) =>
    settingsOf(name, linesByName.get(name) ?? [], common),
  );
}

function groupByMaster(lines: readonly Directive[], names: readonly string[]): Map<string, Directive[]> {
  const groups = new Map(names.map((name): [string, Directive[]] => [name, []]));
  for (const line of lines) groups.get(line[2] ?? '')?.push(line);
  return groups;
}

/** The settings that are the same for every master in the file. */
interface CommonSettings extends Pick<Settings, Kind | 'keyPassphrase'> {
  readonly own: ReturnType<typeof ownAddress>;
}

function commonSettings(lines: readonly Directive[], file: string): CommonSettings {
  const usesTls = tlsUseIn(lines);
  const { tls, keyPassphrase } = tlsFrom(lines, file);
  const [, , sentinelUser] = lines.findLast((line) => isSentinelDirective(line, 'sentinel-user')) ?? [];
  const [, , sentinelPassword] = lines.findLast((line) => isSentinelDirective(line, 'sentinel-pass')) ?? [];
  return {
    own: ownAddress(lines, usesTls.sentinel),
    sentinel: {
      ...(usesTls.sentinel && tls),
      ...credentials(sentinelUser, sentinelPassword ?? valueOf(lines, 'requirepass')),
    },
    node: usesTls.node ? tls : {},
    ...(keyPassphrase && { keyPassphrase }),
  };
}

/** @param lines The lines that name this master. */
function settingsOf(name: string, lines: readonly Directive[], { own, ...common }: CommonSettings): Settings {
  const argsOf = (directive: string): Directive[] =>
    lines.filter((line) => isSentinelDirective(line, directive)).map((line) => line.slice(3));
  // A sentinel without a plain port announces port 0, unless it has `tls-replication`.
  const known = argsOf('known-sentinel')
    .filter(([, port]) => port !== '0')
    .map(([host = '', port = '']) => joinHostPort(host, port));
  const [nodeUser] = argsOf('auth-user').at(-1) ?? [];
  const [nodePassword] = argsOf('auth-pass').at(-1) ?? [];
  return {
    ...common,
    name,
    // If the file lacks this sentinel's own address, that address is discovered later through the other sentinels.
    ...(own.isExplicit || known.length === 0
      ? { sentinels: [own.text, ...known] }
      : { sentinels: known, ownPort: own.port }),
    node: { ...common.node, ...credentials(nodeUser, nodePassword) },
  };
}

function selectNames(names: readonly string[], file: string, wanted: string | undefined): string[] {
  if (wanted !== undefined && names.includes(wanted)) return [wanted];
  if (wanted === undefined && names.length > 0) return [...new Set(names)].toSorted();
  const got = wanted === undefined ? 'none' : `'${wanted}'`;
  throw new UsageError(`${file}: expected --name to be one of its masters, ${names.join(', ')}, got ${got}`);
}

function ownAddress(
  lines: readonly Directive[],
  usesTls: boolean,
): { text: string; port: string; isExplicit: boolean } {
  const [, , announced] = lines.findLast((line) => isSentinelDirective(line, 'announce-ip')) ?? [];
  const [, , announcedPort] = lines.findLast((line) => isSentinelDirective(line, 'announce-port')) ?? [];
  const bound = lines
    .findLast(([directive]) => directive === 'bind')
    ?.slice(1)
    .map((address) => address.replace(/^-/, ''))
    .find((address) => !['*', '0.0.0.0', '::', '::*', '127.0.0.1', '::1'].includes(address));
  const tlsPort = usesTls ? valueOf(lines, 'tls-port') : undefined;
  const port = isEnabled(tlsPort) ? tlsPort : (valueOf(lines, 'port') ?? '26379');
  const host = announced || bound;
  const text = joinHostPort(host ?? '127.0.0.1', isEnabled(announcedPort) ? announcedPort : port);
  return { text, port, isExplicit: host !== undefined };
}

function isEnabled(port: string | undefined): port is string {
  return port !== undefined && port !== '0';
}

/** `tls-replication` applies to all connections that a sentinel opens, and makes it announce its TLS port. */
function tlsUseIn(lines: readonly Directive[]): Record<Kind, boolean> {
  const node = valueOf(lines, 'tls-replication')?.toLowerCase() === 'yes';
  const hasOnlyTlsPort = valueOf(lines, 'port') === '0' && isEnabled(valueOf(lines, 'tls-port'));
  return { node, sentinel: node || hasOnlyTlsPort };
}

/** Like the sentinel, the CLI presents the client certificate if there is one, and otherwise the server's. */
function tlsFrom(
  lines: readonly Directive[],
  file: string,
): { tls: ServerSettings; keyPassphrase: string | undefined } {
  const prefix = valueOf(lines, 'tls-client-cert-file') ? 'tls-client' : 'tls';
  const directory = valueOf(lines, 'dir') ?? '.';
  const path = (directive: string): string | undefined => {
    const value = valueOf(lines, directive);
    return value ? resolve(dirname(file), directory, value) : undefined;
  };
  const files = {
    ca: path('tls-ca-cert-file'),
    cert: path(`${prefix}-cert-file`),
    key: path(`${prefix}-key-file`),
  };
  const present = Object.entries(files).filter(([, value]) => value !== undefined);
  return {
    tls: { tls: true, ...(Object.fromEntries(present) as ServerSettings) },
    keyPassphrase: valueOf(lines, `${prefix}-key-file-pass`),
  };
}

function credentials(username: string | undefined, password: string | undefined): ServerSettings {
  if (!password) return {};
  return { password, ...(username !== undefined && { username }) };
}

/** `sentinel <directive> …` */
function isSentinelDirective([first, second]: Directive, directive: string): boolean {
  return first === 'sentinel' && second?.toLowerCase() === directive;
}

function valueOf(lines: readonly Directive[], directive: string): string | undefined {
  return lines.findLast(([name]) => name === directive)?.[1];
}

function joinHostPort(host: string, port: string): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}
