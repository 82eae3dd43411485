import { equal } from 'node:assert/strict';
import { join } from 'node:path';
import { connectRedis, until, type Address, type Cluster } from '@switchmaster/testing';
import { expectLine } from './expect.ts';
import type { Folder } from './folder.ts';
import { quote, read } from './pages.ts';
import { start } from './run.ts';

/** Types lines with `npm install --global`, which installs into the folder. */
export async function installGlobally(folder: Folder, lines: string): Promise<void> {
  // With another prefix, npm would no longer find the machine's settings.
  const settings = 'export npm_config_globalconfig=$(npm config get globalconfig)';
  await folder.type(`${settings}\nexport npm_config_prefix=$PWD\n${lines}`);
}

/** The `COPY` and `RUN` of a container file as shell lines. The working folder stands for `/opt`. */
export function buildOf(file: string): string {
  const context = quote(file, /docker build .* (\S+)$/m);
  const lines = `cp $SWITCHMASTER/${context}/${quote(file, /^COPY (.*)/m)}\n${quote(file, /^RUN (.*)/m)}`;
  return lines.replaceAll(' /opt/', ' ./');
}

export function commandOfContainer(file: string): string {
  return `${variablesOf(file)} ${listOf(file, /^ENTRYPOINT (.*)/m)} ${listOf(file, /^CMD (.*)/m)}`;
}

export function commandOfSidecar(page: string, image: string): string {
  return `${variablesOf(page)} ${listOf(image, /^ENTRYPOINT (.*)/m)} ${listOf(page, /args: (.*)/)}`;
}

export function commandOfUnit(file: string): string {
  return `${variablesOf(file)} ${quote(file, /^ExecStart=(.*)/m)}`;
}

function variablesOf(file: string): string {
  const found = read(file).matchAll(/(SWITCHMASTER_\w+)(?:=|, value: )(\S+)/g);
  return [...found].map(([, name, value]) => `${name}=${value}`).join(' ');
}

function listOf(file: string, pattern: RegExp): string {
  return quote(file, pattern).replaceAll(/[[\],]/g, '');
}

/** Starts a proxy or guard, uses each port that it opens, and ends it with `SIGTERM`. */
export async function expectService(folder: Folder, command: string, cluster: Cluster): Promise<void> {
  const PATH = `${join(folder.path, 'bin')}:${process.env['PATH']}`;
  await using service = start(`exec env ${onThisHost(command, cluster)} --json`, folder.path, { PATH });
  const listening = await service.line(/^.*"listening".*\n/m);
  const { address, replicas, status } = JSON.parse(listening) as Record<string, Address | undefined>;
  if (status) await until(async () => (await fetch(`http://127.0.0.1:${status.port}/readyz`)).ok);
  for (const place of [address, replicas].filter((one) => one !== undefined)) {
    using client = await connectRedis(place);
    equal(await client.command('PING'), 'PONG');
  }
  equal(await service.end(), 0, `the exit code of ${command}`);
}

/** The command with the cluster's sentinels, and with free ports of the loopback. */
export function onThisHost(command: string, { sentinels }: Cluster): string {
  const addresses = sentinels.map(({ host, port }) => `${host}:${port}`);
  return command
    .replaceAll('0.0.0.0', '127.0.0.1')
    .replaceAll(/(127\.0\.0\.1:)?\b(6379|6380|9121|9122)\b/g, '0')
    .replaceAll(/\b(?:s(\d)|sentinel):26379/g, (_, n = '1') => addresses[Number(n) - 1] ?? '');
}

/** The rights that the pages name are enough for the doctor and for a switchover's checks. */
export async function expectRights(folder: Folder, cluster: Cluster): Promise<void> {
  const typeWith = async (onNodes: string, onSentinels: string, command: string): Promise<string> => {
    const user = ['ACL', 'SETUSER', 'tool', 'reset', 'on', '>secret'];
    for (const node of cluster.nodes) await node.command(...user, ...onNodes.split(/\s+/));
    for (const sentinel of cluster.sentinels) {
      await cluster.sentinelCommand(sentinel, ...user, ...onSentinels.split(/\s+/));
    }
    const flags = '--sentinel s1:26379 --name mymaster --node-username tool --sentinel-username tool';
    const line = `bin/switchmaster ${command} ${flags} --timeout-ms 20000`;
    return await folder.type(onThisHost(line, cluster), { REDISCLI_AUTH: 'secret' });
  };
  const report = await typeWith(
    quote('docs/security.md', /nodes\s+`(\+ping[^`]*)`/),
    quote('docs/security.md', /sentinels\s+`(\+ping[^`]*)`/),
    'doctor --rule own-rights --json',
  );
  expectLine(report, '"findings":[]');
  await typeWith(
    quote('docs/switchover.md', /^\+role .*/m),
    quote('docs/switchover.md', /`([^`]*)`\s+on\s+the\s+sentinels/),
    'switchover --dry-run --force',
  );
}
