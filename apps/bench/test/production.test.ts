import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { requireLoopbacks } from '@switchmaster/test-support/loopbacks';
import { type Cluster, connectRedis, eventually, type Reply, serverBinary } from '@switchmaster/testing';
import { expect, onTestFinished, test } from 'vitest';
import { documented, populate, startProduction } from '../src/production/deployment.ts';

const read = (path: string): string =>
  readFileSync(new URL(`../../../docs/${path}`, import.meta.url), 'utf8');
const valueIn = (text: string, name: string): string | undefined =>
  new RegExp(`^[^#\\n]*${name} (\\w+)`, 'm').exec(text)?.[1];

const persistence = ['appendonly', 'repl-diskless-sync-delay', 'repl-backlog-size'];
const limits = [
  'down-after-milliseconds mymaster',
  'failover-timeout mymaster',
  'min-replicas-to-write',
  'min-replicas-max-lag',
];

test.each([
  ...persistence.map((name) => ['compose.yaml', name] as const),
  ...[...persistence, ...limits].map((name) => ['kubernetes/redis.yaml', name] as const),
])('%s sets %s as production.md does', (path, name) => {
  const value = valueIn(documented.node + documented.sentinel, name);
  expect(value).toBeDefined();
  expect(valueIn(read(path), name)).toBe(value);
});

test('production.md has the permissions of security.md', () => {
  const user = /^user .*/m.exec(documented.sentinel)?.[0];
  expect(read('reference/security.md')).toContain(user?.replace('sentinel-secret', 'secret'));
});

test("the nodes have the settings of production.md, and otherwise the server's defaults", async (context) => {
  requireLoopbacks(context);
  await using cluster = await startProduction();
  await populate(cluster, 12_345);
  const defaults = await defaultSettings(cluster);
  const onPage = new Set(['dir', ...(documented.node.match(/^\S+/gm) ?? [])]);
  for (const node of cluster.nodes) {
    const settings = settingsOf(await node.command('CONFIG', 'GET', '*'));
    const changed = Object.keys(defaults).filter((name) => settings[name] !== defaults[name]);
    // The server also lists each setting under its aliases.
    const names = changed.map((name) => name.replace('slave', 'replica').replace('primary', 'master'));
    expect(names.filter((name) => !onPage.has(name))).toEqual([]);
    expect(settings).toMatchObject({
      appendonly: 'yes',
      'repl-diskless-sync-delay': '0',
      'repl-backlog-size': String(64 * 2 ** 20),
      'min-replicas-to-write': '1',
    });
    expect(await node.command('DBSIZE')).toBe(12_345);
  }
  const hosts = cluster.nodes.map(({ host }) => host);
  expect(new Set(hosts).size).toBe(3);
  expect(cluster.sentinels.map(({ host }) => host)).toEqual(hosts);
});

/** The settings of a server without a configuration file, on an unused address of the cluster's network. */
async function defaultSettings(cluster: Cluster): Promise<Record<string, string | undefined>> {
  const { listen } = (await cluster.master()).addresses;
  const address = { host: listen.host.replace(/\d+$/, '4'), port: listen.port };
  const args = ['--bind', address.host, '--port', String(address.port)];
  const server = spawn(serverBinary(), args, { cwd: cluster.folder, stdio: 'ignore' });
  const exited = once(server, 'exit');
  onTestFinished(async () => {
    server.kill('SIGKILL');
    await exited;
  });
  using client = await eventually(() => connectRedis(address));
  return settingsOf(await client.command('CONFIG', 'GET', '*'));
}

function settingsOf(reply: Reply): Record<string, string | undefined> {
  const flat = reply as string[];
  return Object.fromEntries(flat.flatMap((name, i) => (i % 2 === 0 ? [[name, flat[i + 1]]] : [])));
}
