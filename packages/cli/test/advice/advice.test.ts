import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { runsAllOutages as withEach } from '@switchmaster/test-support/test-level';
import { isRedis7OrLater } from '@switchmaster/test-support/server-version';
import {
  type Cluster,
  type ClusterNode,
  type ClusterSentinel,
  eventually,
  startCluster,
} from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { openDeployment } from '../../src/deployment.ts';
import { type Diagnosis, runRules } from '../../src/doctor/run-rules.ts';
import { headlineOf } from '../../src/doctor/headline.ts';
import { type Snapshot, sortSnapshot } from '../../src/doctor/snapshot.ts';
import { collectSnapshot } from '../../src/doctor/collect.ts';
import { assertNoLeaks, optionsFor } from '../doctor-support.ts';
import { setInfoPeriod } from '../switchover-support.ts';
import { faults, loseMore } from './faults.ts';
import { Operator } from './operator.ts';
import { type Outage, outages } from './outages.ts';

assertNoLeaks();

const keys = 50;
const allIsWell = { masters: 1, written: 'OK', kept: [keys, keys, keys] };

/*
 * Somebody types exactly what the doctor says, in every outage and with everything else wrong as well. Afterwards all data is
 * there, there is one master, and writes go on.
 */
describe.runIf(isRedis7OrLater)('whoever follows the doctor', () => {
  let cluster: Cluster;
  beforeAll(async () => {
    const nodeConfig = { appendonly: 'yes', 'min-replicas-to-write': '1', 'repl-timeout': '5' };
    cluster = await startCluster({ addressing: 'hosts', nodeConfig, failoverTimeoutMs: 5000 });
    await setInfoPeriod(cluster.sentinelHandles, 'INFO-PERIOD', 500, 'PUBLISH-PERIOD', 200);
    const master = await cluster.master();
    for (let i = 0; i < keys; i++) await master.command('SET', `key ${i}`, 'value');
  });
  afterAll(() => cluster.stop());

  const look = async ({ isForgotten = false }: Partial<Outage> = {}): Promise<{
    snapshot: Snapshot;
    found: Diagnosis[];
  }> => {
    const { signal } = new AbortController();
    using deployment = await openDeployment(optionsFor(cluster), signal);
    const given = isForgotten ? cluster.nodes.map(({ host, port }) => ({ host, port })) : [];
    const snapshot = sortSnapshot(await collectSnapshot(deployment, signal, given));
    return { snapshot, found: runRules(snapshot) };
  };

  const end = (address: string): Promise<void> => cluster.kill(address);

  const relearnt = async (): Promise<void> => {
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

  /** Follows all that is said until there is nothing left to type. */
  const mendAll = async (operator: Operator, outage?: Outage): Promise<void> => {
    await eventually(
      async () => {
        const { snapshot, found } = await look(outage);
        const open = found.filter(({ commands = [] }) => commands.length > 0);
        for (const finding of open) await operator.follow(finding);
        expect(open.map(({ rule }) => rule)).toEqual([]);
        // During a failover nothing is given.
        expect(headlineOf(snapshot).text).toMatch(/^Writes go on at \S+\.$/);
      },
      { timeoutMs: 60_000 },
    );
  };

  /** What comes back by itself: processes that were killed, and those that hung. */
  const bringBack = async (heard: readonly string[]): Promise<void> => {
    const [line] = heard.flatMap((todo) => /(?<=put ")replicaof [^"]+/.exec(todo) ?? []).slice(-1);
    const mustForget = heard.some((todo) => todo.includes('delete all lines about this master'));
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

  /** What became of it all, when the servers are done with each other. */
  const judge = async (): Promise<{ masters: number; written: unknown; kept: readonly unknown[] }> => {
    const names = Array.from({ length: keys }, (_, i) => `key ${i}`);
    const ask = async (): Promise<Awaited<ReturnType<typeof judge>>> => {
      const roles = await Promise.all(cluster.nodes.map((node) => node.command('ROLE')));
      const masters = roles.filter((role) => (role as unknown[])[0] === 'master').length;
      const written = await (await cluster.master()).command('SET', 'written', 'afterwards');
      const kept = await Promise.all(cluster.nodes.map((node) => node.command('EXISTS', ...names)));
      return { masters, written, kept };
    };
    return await eventually(
      async () => {
        const seen = await ask();
        expect(seen).toEqual(allIsWell);
        return seen;
      },
      { timeoutMs: 60_000 },
    ).catch(async (cause: unknown) => {
      const said = (await look()).found.map(({ what, todo }) => `${what} ${todo}`);
      throw new Error(`the doctor has nothing more to type, and says: ${said.join('\n')}`, { cause });
    });
  };

  /** Does what the headline says, until writes go on. Returns what was typed. */
  const endOutage = async (outage: Outage, operator: Operator): Promise<string> => {
    const typed: string[] = [];
    await eventually(
      async () => {
        const { snapshot } = await look(outage);
        const { outage: way, text } = headlineOf(snapshot);
        if (way) typed.push(...(await operator.follow(way)));
        expect(text).toMatch(/^Writes go on/);
      },
      { timeoutMs: 60_000, intervalMs: 1000 },
    );
    return typed.join('\n');
  };

  it.each(faults)('$rule: $title', async (fault) => {
    await fault.make(cluster);
    const finding = await eventually(async () => {
      const first = (await look()).found.find(({ rule }) => rule === fault.rule);
      if (!first?.commands?.length) throw new Error(`nothing to type for ${fault.rule}: ${first?.todo}`);
      return first;
    });
    const operator = new Operator({ relearnt, end });
    await operator.follow(finding);
    await mendAll(operator);
    expect(await (await cluster.master()).command('SET', 'written', fault.title)).toBe('OK');
  });

  it.each(outages)('$title', { timeout: 180_000 }, async (outage) => {
    const operator = new Operator({ relearnt, end });
    await relearnt();
    const undo = await outage.begin(cluster);
    const typed = await endOutage(outage, operator);
    expect(typed).toMatch(outage.wayOut);
    await bringBack(operator.heard);
    await undo?.();
    await mendAll(operator, outage);
    expect(await judge()).toEqual(allIsWell);
  });

  describe.runIf(withEach).each([
    ['with everything else wrong as well', async () => {}],
    ['with everything else wrong, and two more servers away', loseMore],
  ])('%s', (_, lose) => {
    it.each(outages)('$title', { timeout: 180_000 }, async (outage) => {
      const operator = new Operator({ relearnt, end });
      await relearnt();
      const undo = await outage.begin(cluster);
      await lose(cluster);
      for (const fault of faults) {
        await fault.make(cluster);
        const { found } = await look(outage);
        for (const finding of found.filter(({ rule }) => rule === fault.rule)) await operator.follow(finding);
      }
      await endOutage(outage, operator);
      await bringBack(operator.heard);
      await undo?.();
      await mendAll(operator, outage);
      expect(await judge()).toEqual(allIsWell);
    });
  });
});
