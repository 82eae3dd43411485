import { setMaxListeners } from 'node:events';
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { hasLoopbacks } from '@switchmaster/test-support/loopbacks';
import { runsAllOutages } from '@switchmaster/test-support/test-level';
import { isRedis7OrLater } from '@switchmaster/test-support/server-version';
import {
  type Cluster,
  type ClusterNode,
  type ClusterSentinel,
  eventually,
  startCluster,
} from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { openDeployment } from '../../src/servers/deployment.ts';
import { type Diagnosis, runRules } from '../../src/diagnosis/run-rules.ts';
import { headlineOf } from '../../src/diagnosis/headline.ts';
import { type Snapshot, sortSnapshot } from '../../src/snapshot/snapshot.ts';
import { collectSnapshot } from '../../src/snapshot/collect.ts';
import { assertNoLeaks, optionsFor } from '../doctor-support.ts';
import { setInfoPeriod } from '../switchover-support.ts';
import { faults, stopMoreServers } from './faults.ts';
import { Operator } from './operator.ts';
import { type Outage, outages } from './outages.ts';

assertNoLeaks();

const keys = 50;
const recovered = { masters: 1, written: 'OK', kept: [keys, keys, keys] };

/*
 * An operator runs exactly what the doctor prints, in every outage, alone and combined with every other fault.
 * Afterwards there is one master, it accepts writes, and no data is lost.
 */
describe.runIf(isRedis7OrLater && hasLoopbacks)("following the doctor's advice", () => {
  let cluster: Cluster;
  beforeAll(async () => {
    const nodeConfig = { appendonly: 'yes', 'min-replicas-to-write': '1', 'repl-timeout': '5' };
    cluster = await startCluster({ addressing: 'hosts', nodeConfig, failoverTimeoutMs: 5000 });
    await setInfoPeriod(cluster.sentinelHandles, 'INFO-PERIOD', 500, 'PUBLISH-PERIOD', 200);
    const master = await cluster.master();
    for (let i = 0; i < keys; i++) await master.command('SET', `key ${i}`, 'value');
  });
  afterAll(() => cluster.stop());

  const diagnose = async ({ needsNodeFlag = false }: Partial<Outage> = {}): Promise<{
    snapshot: Snapshot;
    found: Diagnosis[];
  }> => {
    const { signal } = new AbortController();
    setMaxListeners(0, signal);
    using deployment = await openDeployment(optionsFor(cluster), signal);
    const extraNodes = needsNodeFlag ? cluster.nodes.map(({ host, port }) => ({ host, port })) : [];
    const snapshot = sortSnapshot(await collectSnapshot(deployment, signal, { extraNodes }));
    return { snapshot, found: runRules(snapshot) };
  };

  const kill = (address: string): Promise<void> => cluster.kill(address);

  const awaitDiscovery = async (): Promise<void> => {
    const sentinels = cluster.sentinelHandles.filter(({ state }) => state === 'running');
    const replicas = cluster.nodes.filter(({ state }) => state === 'running').length - 1;
    await eventually(
      async () => {
        for (const sentinel of sentinels) {
          const row = (await sentinel.command('SENTINEL', 'MASTER', cluster.name)) as string[];
          const field = (key: string): number => Number(row[row.indexOf(key) + 1]);
          expect(field('num-other-sentinels')).toBeGreaterThanOrEqual(sentinels.length - 1);
          expect(field('num-slaves')).toBeGreaterThanOrEqual(replicas);
        }
      },
      { timeoutMs: 30_000 },
    );
  };

  /** Follows all advice until no finding has commands. */
  const fixAll = async (operator: Operator, outage?: Outage): Promise<void> => {
    await eventually(
      async () => {
        const { snapshot, found } = await diagnose(outage);
        const open = found.filter(({ commands = [] }) => commands.length > 0);
        for (const finding of open) await operator.follow(finding);
        expect(open.map(({ rule }) => rule)).toEqual([]);
        // During a failover, the doctor prints no commands.
        expect(headlineOf(snapshot).text).toMatch(/^Master \S+ accepts writes\.$/);
      },
      { timeoutMs: 60_000 },
    );
  };

  /** Thaws and restarts the servers, with the config changes that the advice asked for. */
  const restartAll = async (followed: readonly string[]): Promise<void> => {
    const [line] = followed.flatMap((todo) => /(?<=add ")replicaof [^"]+/.exec(todo) ?? []).slice(-1);
    const mustForget = followed.some((todo) => todo.includes('delete all lines about this master'));
    for (const node of cluster.nodes) {
      if (node.state === 'frozen') await cluster.thaw(node);
      if (node.state !== 'stopped') continue;
      if (line !== undefined) await configure(node, (text) => `${text}\n${line}\n`);
      await cluster.restart(node);
    }
    const about = new RegExp(`^sentinel \\S+ ${cluster.name} .*$`, 'gm');
    for (const sentinel of cluster.sentinelHandles.filter(({ state }) => state === 'stopped')) {
      if (mustForget) await configure(sentinel, (text) => text.replace(about, ''));
      await cluster.restart(sentinel.address);
    }
  };

  const configure = async (
    { host }: ClusterNode | ClusterSentinel,
    edit: (text: string) => string,
  ): Promise<void> => {
    const names = (await readdir(cluster.folder)).filter((name) => name.endsWith('.conf'));
    for (const file of names.map((name) => join(cluster.folder, name))) {
      const text = await readFile(file, 'utf8');
      if (text.includes(`bind ${host}\n`)) await writeFile(file, edit(text));
    }
  };

  /** Waits for replication to settle, and returns the result. */
  const finalState = async (): Promise<{ masters: number; written: unknown; kept: readonly unknown[] }> => {
    const names = Array.from({ length: keys }, (_, i) => `key ${i}`);
    const query = async (): Promise<Awaited<ReturnType<typeof finalState>>> => {
      const roles = await Promise.all(cluster.nodes.map((node) => node.command('ROLE')));
      const masters = roles.filter((role) => (role as unknown[])[0] === 'master').length;
      const written = await (await cluster.master()).command('SET', 'written', 'afterwards');
      const kept = await Promise.all(cluster.nodes.map((node) => node.command('EXISTS', ...names)));
      return { masters, written, kept };
    };
    return await eventually(
      async () => {
        const seen = await query();
        expect(seen).toEqual(recovered);
        return seen;
      },
      { timeoutMs: 60_000 },
    ).catch(async (cause: unknown) => {
      const remaining = (await diagnose()).found.map(({ what, todo }) => `${what} ${todo}`);
      throw new Error(`The deployment did not recover. Remaining findings: ${remaining.join('\n')}`, {
        cause,
      });
    });
  };

  /** Follows the advice in the first line until writes work. Returns the commands that were sent. */
  const endOutage = async (outage: Outage, operator: Operator): Promise<string> => {
    const sent: string[] = [];
    await eventually(
      async () => {
        const { snapshot } = await diagnose(outage);
        const { outage: finding, text } = headlineOf(snapshot);
        if (finding) sent.push(...(await operator.follow(finding)));
        expect(text).toMatch(/^Master \S+ accepts writes/);
      },
      { timeoutMs: 60_000, intervalMs: 1000 },
    );
    return sent.join('\n');
  };

  it.each(faults)('$rule: $title', async (fault) => {
    await fault.inject(cluster);
    const finding = await eventually(async () => {
      const first = (await diagnose()).found.find(({ rule }) => rule === fault.rule);
      if (!first?.commands?.length) throw new Error(`${fault.rule} has no commands: ${first?.todo}`);
      return first;
    });
    const operator = new Operator({ awaitDiscovery, kill });
    await operator.follow(finding);
    await fixAll(operator);
    expect(await (await cluster.master()).command('SET', 'written', fault.title)).toBe('OK');
  });

  it.each(outages)('$title', { timeout: 180_000 }, async (outage) => {
    const operator = new Operator({ awaitDiscovery, kill });
    await awaitDiscovery();
    const undo = await outage.begin(cluster);
    const sent = await endOutage(outage, operator);
    expect(sent).toMatch(outage.expectedCommands);
    await restartAll(operator.followed);
    await undo?.();
    await fixAll(operator, outage);
    expect(await finalState()).toEqual(recovered);
  });

  describe.runIf(runsAllOutages).each([
    ['with every other fault', async () => {}],
    ['with every other fault, and two more servers down', stopMoreServers],
  ])('%s', (_, stopServers) => {
    it.each(outages)('$title', { timeout: 180_000 }, async (outage) => {
      const operator = new Operator({ awaitDiscovery, kill });
      await awaitDiscovery();
      const undo = await outage.begin(cluster);
      await stopServers(cluster);
      for (const fault of faults) {
        await fault.inject(cluster);
        const { found } = await diagnose(outage);
        for (const finding of found.filter(({ rule }) => rule === fault.rule)) await operator.follow(finding);
      }
      await endOutage(outage, operator);
      await restartAll(operator.followed);
      await undo?.();
      await fixAll(operator, outage);
      expect(await finalState()).toEqual(recovered);
    });
  });
});
