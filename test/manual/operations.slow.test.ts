// Runs the commands of production.md and operations.md, in their order, on the servers of production.md.

import { spawnSync } from 'node:child_process';
import { parseEnv } from 'node:util';
import { optionsFromEnv } from '@switchmaster/core';
import { bundleProgram } from '@switchmaster/test-support/bundle';
import { eventually, retryOnStall, type Reply } from '@switchmaster/testing';
import { expect, test } from 'vitest';
import {
  commandsWith,
  masterOf,
  readPage,
  type Server,
  startDocumentedServers,
  untilReplicated,
} from './documented-servers.ts';
import { operatorShell } from './operator-shell.ts';
import { applicationVariables } from './recipes.ts';

const [production, operations] = await Promise.all([readPage('production'), readPage('operations')]);
const cli = await bundleProgram('packages/cli/src/bin.ts');
const wait = { timeoutMs: 90_000, intervalMs: 2000 };

/** The CLI's commands in a section of operations.md, in blocks and in the text, but not in links. */
function cliCommands(heading: string): string[] {
  const section = operations.split(/^#+ /m).find((one) => one.startsWith(`${heading}\n`)) ?? '';
  return section.match(/(?<=^ *|[^[]`)switchmaster (?:doctor|repair|switchover)[^`\n]*/gm) ?? [];
}

/** Sends the Redis command that begins with these words, as the pages print it. */
function send(server: Server, start: string): Promise<Reply> {
  const printed = new RegExp(`(?<=\`)${start}[^\`]*`).exec(operations + production)?.[0] ?? '';
  return server.command(...printed.split(/\s+/));
}

test("the checklist passes beside the application's variables, and leaves the application its own users", async () => {
  const servers = await startDocumentedServers();
  const run = await operatorShell(servers, cli);
  const checklist = commandsWith(production, 'switchmaster doctor').trim();
  const variables = applicationVariables(servers);

  const { stdout } = await run(`${checklist} >/dev/null\nenv`);
  // As with `--env-file`, the shell's variables win.
  expect(optionsFromEnv({ ...variables, ...parseEnv(stdout) })).toMatchObject({
    node: { username: 'app', password: 'secret' },
    sentinel: { username: 'app', password: 'sentinel-secret' },
  });
  await eventually(async () => {
    // Only the administrator may check the persistence.
    expect(await run(`${checklist} --rule persistence`, variables)).toMatchObject({
      exitCode: 0,
      stderr: '',
    });
  }, wait);
}, 180_000);

test.skipIf(spawnSync('redis-cli', ['--version']).error)('redis-cli logs in to a sentinel', async () => {
  const run = await operatorShell(await startDocumentedServers(), cli);
  const { stdout } = await run(`echo sentinel-admin-secret | ${commandsWith(production, 'redis-cli')}`);
  expect(stdout).toContain('sentinel\nmymaster');
});

test('every command of operations.md works with the settings of the operator', async () => {
  const servers = await startDocumentedServers();
  const { nodes, sentinels } = servers;
  const [first, second] = sentinels as [Server, Server];
  const run = await operatorShell(servers, cli);
  const pending = [
    'Switch over',
    'If it exits with 1',
    'Start a failover safely',
    'Restart or upgrade all hosts',
    'Read a failure',
  ].flatMap(cliCommands);
  const next = (name: string): string => {
    expect(pending[0]).toMatch(`switchmaster ${name}`);
    return pending.shift() ?? '';
  };
  const succeed = async (command: string): Promise<void> => {
    const { exitCode, stdout, stderr } = await run(command);
    if (exitCode !== 0) throw new Error(`${command} has exited with ${exitCode}:\n${stdout}${stderr}`);
  };
  const untilHealthy = (doctor: string): Promise<void> =>
    eventually(() => succeed(`${doctor} --ignore single-host`), wait);
  const restartHost = (node: Server): Promise<unknown> =>
    Promise.all([node.restart(), sentinels[nodes.indexOf(node)]?.restart()]);

  /** Returns the former master. A stall of the machine can make a step time out. */
  const switchOver = async (command: string): Promise<Server> => {
    const doctor = commandsWith(production, 'switchmaster doctor').trim();
    let needsRepair = false;
    const attempt = async (): Promise<Server> => {
      if (needsRepair) {
        await run('switchmaster repair --yes');
        await untilHealthy(doctor);
      }
      const former = await masterOf(servers);
      await succeed(`${command} --yes`);
      return former;
    };
    await untilHealthy(doctor);
    return await retryOnStall(attempt, {
      shouldRetry: (error) => String(error).includes('timed out'),
      onRetry: () => (needsRepair = true),
    });
  };

  let master = await masterOf(servers);
  expect(await send(master, 'CONFIG SET')).toBe('OK');
  expect(await send(master, 'INFO persistence')).toContain('aof_enabled:1');
  await eventually(() => master.command('SET', 'kept', 'yes'), wait);

  // Switch over, and the steps after a failure.
  master = await masterOf(servers, await switchOver(next('switchover')));
  await untilHealthy(next('doctor'));
  await succeed(`${next('repair')} --yes`);

  // Start a failover safely.
  const checkPeers = next('doctor');
  await eventually(() => succeed(checkPeers), wait);
  await eventually(async () => {
    for (const sentinel of sentinels) {
      const listed = JSON.stringify(await send(sentinel, 'SENTINEL REPLICAS'));
      expect(listed.match(/"role-reported","slave".*?"master-link-status","ok"/g)).toHaveLength(2);
    }
    for (const node of nodes.filter((one) => one !== master))
      expect(await send(node, 'ROLE')).toContain('connected');
  }, wait);
  expect(await eventually(() => send(first, 'SENTINEL FAILOVER '), wait)).toBe('OK');
  master = await masterOf(servers, master);
  expect(await send(second, 'SENTINEL GET-MASTER')).toContain(String(master.port));
  await untilReplicated(master, 2);

  // Restart or upgrade all hosts.
  const check = next('doctor');
  const untilChecked = (): Promise<void> => eventually(() => succeed(check), wait);
  await untilChecked();
  for (const replica of nodes.filter((one) => one !== master)) {
    await restartHost(replica);
    await untilChecked();
  }
  const former = await switchOver(next('switchover'));
  await untilChecked();
  await restartHost(former);
  await untilChecked();
  master = await masterOf(servers, former);
  expect(await master.command('GET', 'kept')).toBe('yes');

  // Reset the sentinels.
  expect(await send(second, 'SENTINEL RESET ')).toBe(1);
  await untilChecked();

  // Read a failure, although the first host is down.
  for (const server of [...nodes, first]) server.process.kill('SIGKILL');
  const { exitCode, stdout } = await run(next('doctor'));
  expect(stdout).toContain(`localhost:${master.port}`);
  expect(exitCode).toBe(1);
  expect(pending).toEqual([]);
}, 600_000);
