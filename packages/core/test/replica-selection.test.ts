import { once } from 'node:events';
import { connect } from 'node:net';
import { loopback } from '@switchmaster/test-support/loopbacks';
import { supportsCoordinatedFailover as isValkey9 } from '@switchmaster/test-support/server-version';
import {
  type Cluster,
  eventually,
  type FakeNode,
  RedisClient,
  type Reply,
  startCluster,
  startFakeNode,
} from '@switchmaster/testing';
import { Random } from '@switchmaster/test-support/random';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { NodeAddress } from '../src/index.ts';
import {
  parseMasterView,
  parseReplicaView,
  replicaExclusion,
  selectReplica,
} from '../src/replica-selection.ts';

/* A real sentinel monitors one group of fake nodes per seed. Their INFO replies put it into a random state. */

const seeds = Array.from({ length: Number(process.env['SWITCHMASTER_SEEDS'] ?? 40) }, (_, i) => i + 1);
const downAfterMs = 3000;
/** Sentinel's limit for the age of PING and INFO replies, plus a margin. */
const staleMs = 5500;

let cluster: Cluster;
const fakes: FakeNode[] = [];

beforeAll(async () => {
  cluster = await startCluster({ sentinels: 1, replicas: 0 });
});
afterAll(async () => {
  await cluster.stop();
  await Promise.all(fakes.map((fake) => fake.close()));
});

async function startNode(info: readonly string[]): Promise<FakeNode> {
  const node = await startFakeNode({ host: loopback });
  fakes.push(node);
  const text = info.join('\r\n');
  node.reply('info', `$${text.length}\r\n${text}\r\n`);
  return node;
}

const sentinel = (...args: readonly (string | number)[]) => cluster.sentinelCommand(0, 'SENTINEL', ...args);

function toRow(reply: unknown): Map<string, string> {
  const fields = reply as string[];
  return new Map(fields.flatMap((field, i) => (i % 2 === 0 ? [[field, fields[i + 1] ?? '']] : [])));
}

async function queryReplicas(name: string): Promise<Map<string, string>[]> {
  return ((await sentinel('REPLICAS', name)) as unknown[]).map(toRow);
}

/** Resolves when the state is reached and far enough from every threshold to stay as it is. */
async function setUp(name: string, seed: number): Promise<void> {
  const random = Random.scattered(seed);
  const pick = <T>(...values: readonly T[]): T => random.pick(values);
  const isMasterDown = pick(true, false);
  const replicas: { node: FakeNode; fault: string }[] = [];
  for (let i = pick(1, 2, 3, 4); i > 0; i--) {
    // 31 s is within the limit only if the time since +sdown counts. Valkey 9 resets that time at SENTINEL FAILOVER.
    const linkDownSeconds = pick(isMasterDown ? 3 : undefined, -1, 20, isValkey9 ? 25 : 31, 200);
    const node = await startNode([
      `run_id:${pick('1', '9', 'a', 'f')}${String(i).repeat(39)}`,
      'role:slave',
      `master_link_status:${linkDownSeconds === undefined ? 'up' : 'down'}`,
      ...(linkDownSeconds === undefined ? [] : [`master_link_down_since_seconds:${linkDownSeconds}`]),
      `slave_priority:${pick(0, 10, 100, 100, 100)}`,
      `slave_repl_offset:${pick(1, 500, 500, 900)}`,
    ]);
    const fault = pick('none', 'none', 'none', 'none', 'closed', 'ping', 'info', 'no-info');
    if (fault === 'no-info') node.reply('info', '-ERR denied\r\n');
    replicas.push({ node, fault });
  }
  const listed = replicas.map(({ node }, i) => `slave${i}:ip=${node.host},port=${node.port},state=online`);
  const master = await startNode(['role:master', ...listed]);
  // One sentinel cannot reach a quorum of 2, so it fails over only on command.
  await sentinel('MONITOR', name, master.host, master.port, 2);
  // With the longer time, a replica that fails PING is excluded before it is marked as down.
  await sentinel(
    'SET',
    name,
    'down-after-milliseconds',
    isMasterDown ? downAfterMs : pick(downAfterMs, 15_000),
  );
  await eventually(async () => {
    const known = (await queryReplicas(name)).filter((row) => row.get('runid') !== '');
    expect(known).toHaveLength(replicas.filter(({ fault }) => fault !== 'no-info').length);
  });
  for (const { node, fault } of replicas) {
    if (fault === 'closed') await node.close();
    if (fault === 'ping' || fault === 'info') node.reply(fault, '-ERR denied\r\n');
  }
  if (isMasterDown) await master.close();
  const faultsAt = performance.now();
  await eventually(
    async () => {
      const { downMs = 0 } = parseMasterView(toRow(await sentinel('MASTER', name)));
      expect(performance.now() - faultsAt).toBeGreaterThan(staleMs);
      expect(downMs).toBeGreaterThanOrEqual(isMasterDown ? 1500 : 0);
    },
    { timeoutMs: 30_000, intervalMs: 500 },
  );
}

/** Returns the state in which the sentinel decides. One write keeps a busy sentinel from changing it in between. */
async function failOver(name: string): Promise<{ master: Reply; replicas: Reply[]; isAccepted: boolean }> {
  const { host, port } = cluster.sentinels[0] as NodeAddress;
  const socket = connect({ host, port });
  await once(socket, 'connect');
  using client = new RedisClient(socket, { host, port, timeoutMs: 30_000 });
  socket.cork();
  const replies = Promise.all([
    client.command('SENTINEL', 'MASTER', name),
    client.command('SENTINEL', 'REPLICAS', name),
    client.command('SENTINEL', 'FAILOVER', name).catch((error: unknown) => {
      if (!(error instanceof Error && error.message.startsWith('NOGOODSLAVE'))) throw error;
    }),
  ]);
  socket.uncork();
  const [master, replicas, accepted] = await replies;
  return { master, replicas: replicas as Reply[], isAccepted: accepted === 'OK' };
}

/** The port of the replica that the sentinel selects. */
async function selectedPort(name: string): Promise<string | undefined> {
  return await eventually(async () => {
    const promoted = (await queryReplicas(name)).find((row) => row.get('flags')?.includes('promoted'));
    if (!promoted) throw new Error(`${name}: no replica is selected yet`);
    return promoted.get('port');
  });
}

it('predicts the choice of a real sentinel in random states', async () => {
  const exclusions = new Set<string | undefined>();
  const results = await Promise.all(
    seeds.map(async (seed) => {
      const name = `seed-${seed}`;
      await setUp(name, seed);
      const state = await failOver(name);
      const master = parseMasterView(toRow(state.master));
      const rows = state.replicas.map(toRow);
      const replicas = rows.map((row) => ({ ...parseReplicaView(row), port: row.get('port') }));
      for (const replica of replicas) exclusions.add(replicaExclusion(replica, master));
      const predicted = selectReplica(replicas, master)?.port;
      const selected = state.isAccepted ? await selectedPort(name) : undefined;
      return { seed, master, replicas, predicted, selected };
    }),
  );
  expect(results.filter(({ predicted, selected }) => predicted !== selected)).toEqual([]);
  expect(exclusions).toEqual(
    new Set([undefined, 'down', 'priority-zero', 'stale-info', 'link-down-too-long']),
  );
});
