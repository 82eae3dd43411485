import { monitorEventLoopDelay } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import { type ClusterNode, type Observer, Writer } from '@switchmaster/testing';
import type { Client } from '../contestants/contestant.ts';
import type { Plan } from './plan.ts';
import type { Servers } from './servers.ts';
import { type Account, violations } from './verdict.ts';

export interface Outcome {
  readonly number: number;
  readonly plan: Plan;
  readonly accounts: readonly Account[];
  /** Faults that the cluster refused, such as a failover during another one. */
  readonly refused: readonly string[];
  readonly violations: readonly string[];
  /** The longest time for which this process stood still. */
  readonly stoodStillMs: number;
  readonly tookMs: number;
}

export interface Players {
  readonly servers: Servers;
  readonly clients: Readonly<Record<string, Client>>;
  readonly perSecond: number;
}

/** Breaks a deployment as planned, mends it, and looks every acknowledged write up. */
export async function playEpisode(players: Players, number: number, plan: Plan): Promise<Outcome> {
  const { servers, clients, perSecond } = players;
  const beganMs = performance.now();
  const delay = monitorEventLoopDelay({ resolution: 5 });
  delay.enable();
  await using observer = await servers.cluster.observe();
  const writers = Object.entries(clients).map(([name, client]) => {
    const set = (key: string, value: string): Promise<unknown> => client.set(key, value);
    return { name, client, writer: new Writer({ set, prefix: `chaos:${number}:${name}:`, perSecond }) };
  });
  const all = (act: (writer: Writer) => Promise<void>): Promise<unknown> =>
    Promise.all(writers.map(({ writer }) => act(writer)));
  const accounts: Account[] = [];
  const found: string[] = [];
  const refused: string[] = [];
  let firstFaultMs = beganMs;
  try {
    for (const { writer } of writers) writer.start();
    await all((writer) => writer.more(20));
    firstFaultMs = performance.now();
    for (const { fault, afterMs, dice } of plan.steps) {
      await sleep(afterMs);
      await fault
        .begin(servers, dice)
        .catch((error: unknown) => refused.push(`${fault.name}: ${messageOf(error)}`));
    }
    const master = await servers.mend();
    await all((writer) => writer.more(50, { timeoutMs: 30_000 }));
    await all((writer) => writer.stop({ timeoutMs: 30_000 }));
    for (const { name, client, writer } of writers) {
      const { acks: _, ...figures } = await writer.check(client.lookUp ?? ((keys) => valuesOn(master, keys)));
      accounts.push({ client: name, figures });
    }
    await master.command('FLUSHALL');
  } catch (error) {
    found.push(messageOf(error));
  } finally {
    await all((writer) => writer.stop({ timeoutMs: 0 }));
  }
  delay.disable();
  const stoodStillMs = Math.round(delay.max / 1e6);
  const masteryChangesMs = [...masteryChanges(observer), ...choices(observer)];
  found.push(...violations({ plan, beganMs: firstFaultMs, masteryChangesMs, accounts, stoodStillMs }));
  const tookMs = performance.now() - beganMs;
  return { number, plan, accounts, refused, violations: found, stoodStillMs, tookMs };
}

/** What a node has under some keys. */
export async function valuesOn(master: ClusterNode, keys: readonly string[]): Promise<(string | null)[]> {
  return (await master.command('MGET', ...keys)) as (string | null)[];
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

function masteryChanges(observer: Observer): number[] {
  const masters = new Set<string>();
  return observer.roleChanges.flatMap(({ node, role, atMs }) => {
    const was = masters.has(node);
    if (role === 'master') masters.add(node);
    else masters.delete(node);
    return was === (role === 'master') ? [] : [atMs];
  });
}

/** The sentinels may choose an old master that nobody has demoted yet. It becomes the master without a change of its role. */
function choices({ events }: Observer): number[] {
  return events.filter(({ channel }) => channel === '+selected-slave').map(({ atMs }) => atMs);
}
