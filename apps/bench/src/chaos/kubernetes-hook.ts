import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { connectRedis, eventually } from '@switchmaster/testing';
import type { Pod, RedisStatefulSet } from '@switchmaster/testing/kubernetes';

const manifest = readFileSync(new URL('../../../../docs/kubernetes/redis.yaml', import.meta.url), 'utf8');
const hook = /stop\.sh: \|\n((?: {4}.*\n)+)/.exec(manifest)?.[1] ?? 'exit 1';
const ports = { node: 6379, sentinel: 26_379 };

/** Deletes the master's pod with the manifest's settings and `preStop` hook. Throws after a full synchronization. */
export async function drainWithHook(set: RedisStatefulSet): Promise<void> {
  const pods = [0, 1, 2].map((ordinal) => set.pod(ordinal));
  for (const pod of pods) await applySettings(pod);
  // Both containers run the hook.
  await Promise.all([runHook(set.pod(0)), runHook(set.pod(0))]);
  if ((await set.master()).host === set.pod(0).ip) throw new Error('The hook did not replace the master.');
  await set.deletePod(0);
  for (const pod of pods.slice(1)) await expectReply(command(pod, 'node', 'INFO', 'stats'), 'sync_full:0');
}

/** Like {@link drainWithHook}, but the first failover times out, so that the hook must start another. */
export async function drainWithAbortedFailover(set: RedisStatefulSet): Promise<void> {
  const [master, leader] = [set.pod(0), set.pod(1)];
  const configure = (...args: string[]): Promise<string> =>
    command(leader, 'sentinel', 'SENTINEL', 'SET', set.name, ...args);
  const expectStuck = (): Promise<void> =>
    expectReply(command(leader, 'sentinel', 'SENTINEL', 'MASTER', set.name), 'wait_promotion');
  // The leader then sends a command that the replica does not know.
  await configure('failover-timeout', '4000', 'rename-command', 'SLAVEOF', 'UNKNOWN');
  const allowNextFailover = async (): Promise<void> => {
    await eventually(expectStuck);
    await configure('rename-command', 'SLAVEOF', 'SLAVEOF');
    // The pause must end by itself, although the failover does not.
    await command(master, 'node', 'SET', 'after-the-pause', '1');
    await expectStuck();
  };
  await Promise.all([drainWithHook(set), allowNextFailover()]);
}

async function applySettings(pod: Pod): Promise<void> {
  await command(pod, 'node', 'CONFIG', 'SET', 'repl-diskless-sync', 'yes');
  // A ping then falls into every failover, instead of one in ten.
  await command(pod, 'node', 'CONFIG', 'SET', 'repl-ping-replica-period', '1');
  for (const [, name = '', value = ''] of manifest.matchAll(/--((?:repl|min-replicas)-\S+) (\w+)/g))
    await command(pod, 'node', 'CONFIG', 'SET', name, value);
}

async function runHook({ exec: [program = '', ...args], host }: Pod): Promise<void> {
  await promisify(execFile)(program, [...args, 'sh', '-c', hook.replace('$(hostname).redis', host)]);
}

async function command(pod: Pod, server: keyof typeof ports, ...args: string[]): Promise<string> {
  using client = await connectRedis({ host: pod.ip, port: ports[server], timeoutMs: 5000 });
  return JSON.stringify(await client.command(...args));
}

async function expectReply(pending: Promise<string>, text: string): Promise<void> {
  const reply = await pending;
  if (!reply.includes(text)) throw new Error(`Expected ${text} in the reply ${reply}`);
}
