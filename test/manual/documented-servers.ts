// Starts the servers of docs/production.md on localhost, with the page's certificates.

import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  type Address,
  connectRedis,
  eventually,
  type Reply,
  serverBinary,
  until,
} from '@switchmaster/testing';
import { expect, onTestFinished } from 'vitest';

export interface Server extends Address {
  readonly process: ChildProcess;
  /** Stops the server as its service manager would, and starts it again. */
  restart(): Promise<void>;
  /** Runs a command as the default user. */
  command(...args: readonly (string | number)[]): Promise<Reply>;
}

export interface DocumentedServers {
  readonly nodes: readonly Server[];
  readonly sentinels: readonly Server[];
  /** Replaces the hosts and paths of the pages with those of these servers. */
  readonly localize: (text: string) => string;
}

export function readPage(name: string): Promise<string> {
  return readFile(new URL(`../../docs/${name}.md`, import.meta.url), 'utf8');
}

/** The code blocks of a page that have this language. */
export function blocksOf(page: string, language: string): string[] {
  const blocks = [...page.matchAll(/^```(\w*)\n([^]*?)^```$/gm)];
  return blocks.flatMap(([, found, code = '']) => (found === language ? [code] : []));
}

/** The shell block of a page that contains this text. */
export function commandsWith(page: string, text: string): string {
  const found = blocksOf(page, 'sh').find((block) => block.includes(text));
  if (found === undefined) throw new Error(`The page has no command with "${text}".`);
  return found;
}

/** The servers run until the test ends. */
export async function startDocumentedServers(): Promise<DocumentedServers> {
  const folder = await mkdtemp(join(tmpdir(), 'switchmaster-production-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const ports = await freePorts(6);
  const localize = (text: string): string =>
    text
      .replaceAll('s1 6379', `s1 ${ports[0]}`)
      .replaceAll('s1 -p 26379', `s1 -p ${ports[3]}`)
      .replaceAll(/\bs([123]):26379/g, (_, host: string) => `localhost:${ports[2 + Number(host)]}`)
      .replaceAll(/\bs[123]\b/g, 'localhost')
      .replace('bind * -::*', 'bind 127.0.0.1 -::1')
      .replaceAll('/etc/redis/tls', folder);
  const page = await readPage('production');
  const certificates = commandsWith(page, 'openssl');
  execFileSync('sh', ['-ec', localize(certificates)], { cwd: folder, stdio: 'pipe' });
  const ca = await readFile(join(folder, 'ca.crt'), 'utf8');
  const [common = '', replica = '', sentinel = ''] = blocksOf(page, '').map(localize);

  const start = async (config: string, port = 0, flags: readonly string[] = []): Promise<Server> => {
    const dir = join(folder, String(port));
    const file = join(dir, 'server.conf');
    await mkdir(dir);
    const own = config.replace(/^tls-port .*/m, `tls-port ${port}`).replace(/^dir .*/m, `dir "${dir}"`);
    await writeFile(file, common + own);
    const login = { host: 'localhost', port, ca, password: /^requirepass (.*)/m.exec(config)?.[1] };
    const command: Server['command'] = async (...args) => {
      using client = await connectRedis(login);
      return await client.command(...args);
    };
    const restart = async (): Promise<void> => {
      server.process.kill('SIGTERM');
      await once(server.process, 'exit');
      server.process = spawnServer(file, flags);
      await eventually(() => command('PING'), { timeoutMs: 30_000 });
    };
    const server = { host: login.host, port, command, restart, process: spawnServer(file, flags) };
    return server;
  };
  const configs = [replica.replace(/^replicaof .*/m, ''), replica, replica];
  const nodes = await Promise.all(configs.map((config, i) => start(config, ports[i])));
  // A sentinel that starts before the replicas discovers them only ten seconds later.
  await untilReplicated(nodes[0] as Server, 2);
  const sentinels = await Promise.all(ports.slice(3).map((port) => start(sentinel, port, ['--sentinel'])));
  for (const one of sentinels)
    await eventually(async () =>
      expect(await one.command('SENTINEL', 'CKQUORUM', 'mymaster')).toMatch(/^OK 3/),
    );
  return { nodes, sentinels, localize };
}

/** The master that all sentinels report. */
export async function masterOf({ nodes, sentinels }: DocumentedServers, except?: Server): Promise<Server> {
  const agreed = async (): Promise<Server | undefined> => {
    const replies = await Promise.all(
      sentinels.map((sentinel) => sentinel.command('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'mymaster')),
    );
    const ports = replies.map((reply) => Number((reply as string[])[1]));
    return nodes.find((node) => node !== except && ports.every((port) => port === node.port));
  };
  return await until(agreed, { timeoutMs: 90_000, intervalMs: 500 });
}

/** Waits until this many replicas have the data that `master` has now. */
export async function untilReplicated(master: Server, replicas: number): Promise<void> {
  const role = async (): Promise<[string, number, string[][]]> =>
    (await master.command('ROLE')) as [string, number, string[][]];
  const [, offset] = await eventually(role);
  const check = async (): Promise<void> => {
    const [, , listed] = await role();
    expect(listed.filter(([, , own]) => Number(own) >= offset)).toHaveLength(replicas);
  };
  await eventually(check, { timeoutMs: 60_000, intervalMs: 200 });
}

/** As under systemd, the server cannot write to its working directory. Not even root can create a file in this one. */
function spawnServer(file: string, flags: readonly string[]): ChildProcess {
  const cwd = process.platform === 'linux' ? '/proc' : '/';
  const server = spawn(serverBinary(), [file, ...flags], { cwd, stdio: 'ignore' });
  const exited = once(server, 'exit');
  onTestFinished(async () => {
    server.kill('SIGKILL');
    await exited;
  });
  return server;
}

async function freePorts(count: number): Promise<number[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const ports = servers.map((server) => (server.address() as AddressInfo).port);
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return ports;
}
