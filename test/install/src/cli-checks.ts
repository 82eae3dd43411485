import { equal } from 'node:assert/strict';
import { join } from 'node:path';
import { connectRedis, until, type Address, type Cluster } from '@switchmaster/testing';
import { expectLine } from './expect.ts';
import type { TempProject } from './temp-project.ts';
import { extract, readDoc } from './docs.ts';
import { start } from './run.ts';

/** Runs shell commands with npm's global prefix set to the project directory. */
export async function installGlobally(project: TempProject, script: string): Promise<void> {
  // npm looks for its global config under the prefix, so pin the real one first.
  const keepGlobalConfig = 'export npm_config_globalconfig=$(npm config get globalconfig)';
  await project.shell(`${keepGlobalConfig}\nexport npm_config_prefix=$PWD\n${script}`);
}

/**
 * Translates a Containerfile's `COPY` and `RUN` into shell commands, with the working directory as `/opt`.
 */
export function buildScriptOf(file: string): string {
  const context = extract(file, /docker build .* (\S+)$/m);
  const script = `cp "$SWITCHMASTER"/${context}/${extract(file, /^COPY (.*)/m)}\n${extract(file, /^RUN (.*)/m)}`;
  return script.replaceAll(' /opt/', ' ./');
}

export function containerCommand(file: string): string {
  return `${envVarsOf(file)} ${argsOf(file, /^ENTRYPOINT (.*)/m)} ${argsOf(file, /^CMD (.*)/m)}`;
}

export function sidecarCommand(page: string, image: string): string {
  return `${envVarsOf(page)} ${argsOf(image, /^ENTRYPOINT (.*)/m)} ${argsOf(page, /args: (.*)/)}`;
}

export function systemdCommand(file: string): string {
  return `${envVarsOf(file)} ${extract(file, /^ExecStart=(.*)/m)}`;
}

function envVarsOf(file: string): string {
  const found = readDoc(file).matchAll(/(SWITCHMASTER_\w+)(?:=|, value: )(\S+)/g);
  return [...found].map(([, name, value]) => `${name}=${value}`).join(' ');
}

function argsOf(file: string, pattern: RegExp): string {
  return extract(file, pattern).replaceAll(/[[\],]/g, '');
}

/** Starts a proxy or guard, checks each port it listens on, and expects a clean exit on `SIGTERM`. */
export async function expectService(project: TempProject, command: string, cluster: Cluster): Promise<void> {
  const PATH = `${join(project.path, 'bin')}:${process.env['PATH']}`;
  await using service = start(`exec env ${withLocalAddresses(command, cluster)} --json`, project.path, {
    PATH,
  });
  const listening = await service.waitForLine(/^.*"listening".*\n/m);
  const { address, replicas, status } = JSON.parse(listening) as Record<string, Address | undefined>;
  if (status) await until(async () => (await fetch(`http://127.0.0.1:${status.port}/readyz`)).ok);
  for (const endpoint of [address, replicas].filter((candidate) => candidate !== undefined)) {
    using client = await connectRedis(endpoint);
    equal(await client.command('PING'), 'PONG');
  }
  equal(await service.terminate(), 0, `the exit code of ${command}`);
}

/** Replaces a documented command's addresses with the test cluster's sentinels and free loopback ports. */
export function withLocalAddresses(command: string, { sentinels }: Cluster): string {
  const addresses = sentinels.map(({ host, port }) => `${host}:${port}`);
  return command
    .replaceAll('0.0.0.0', '127.0.0.1')
    .replaceAll(/(127\.0\.0\.1:)?\b(6379|6380|9121|9122)\b/g, '0')
    .replaceAll(/\b(?:s(\d)|sentinel):26379/g, (_, n = '1') => addresses[Number(n) - 1] ?? '');
}

/** Checks that the documented ACL permissions are sufficient for `doctor` and `switchover --dry-run`. */
export async function expectDocumentedPermissions(project: TempProject, cluster: Cluster): Promise<void> {
  const runWithAcl = async (onNodes: string, onSentinels: string, command: string): Promise<string> => {
    const user = ['ACL', 'SETUSER', 'tool', 'reset', 'on', '>secret'];
    for (const node of cluster.nodes) await node.command(...user, ...onNodes.split(/\s+/));
    for (const sentinel of cluster.sentinels) {
      await cluster.sentinelCommand(sentinel, ...user, ...onSentinels.split(/\s+/));
    }
    const flags = '--sentinel s1:26379 --name mymaster --node-username tool --sentinel-username tool';
    const line = `bin/switchmaster ${command} ${flags} --timeout-ms 20000`;
    return await project.shell(withLocalAddresses(line, cluster), { REDISCLI_AUTH: 'secret' });
  };
  const rules = (cell: RegExp): string => extract('docs/reference/security.md', cell).replaceAll('\\', '');
  const report = await runWithAcl(
    rules(/^\| `doctor`.*`(.+)`/m),
    rules(/^\| `doctor`.*?`(\+.+?)`/m),
    'doctor --rule own-rights --json',
  );
  expectLine(report, '"findings":[]');
  await runWithAcl(
    rules(/^\| `switchover`.*`(.+)`/m),
    rules(/^\| `switchover`.*?`(\+.+?)`/m),
    'switchover --dry-run --force',
  );
}
