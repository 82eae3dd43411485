// The program of a contestant's process. Each has its own, so that none can hold up another.

import { subscribe } from 'node:diagnostics_channel';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import type { HoldEvent } from '@switchmaster/core';
import { type Address, connectRedis, type ReadMany, Writer } from '@switchmaster/testing';
import { contestant } from '../contestants/index.ts';
import { type Account, type Order, paces, type Report, type Task } from './messages.ts';

const progressMs = 50;
/** A write that has no answer by then counts as hung. */
const patienceMs = 1000;

const { contestant: name, deployment, mode } = JSON.parse(process.argv[2] ?? '') as Task;
const errors: Record<string, number> = {};
const delay = monitorEventLoopDelay({ resolution: 5 });
let awaitsFirstAck = false;

process.on('disconnect', () => process.exit());
// The parent may have died while this file was loaded.
if (!process.connected) process.exit();
// A rejection that a library leaves unhandled must not end the process: the client may recover.
process.on('unhandledRejection', () => {});

const client = await contestant(name).connect(deployment, {
  role: mode === 'reads' ? 'replica' : 'master',
  report: (move) => {
    awaitsFirstAck = move.kind === 'connected';
    send({ type: 'move', move: { ...move, at: now() } });
  },
});
subscribe('switchmaster:hold', (event) => {
  send({ type: 'move', move: { kind: 'held', reason: (event as HoldEvent).reason, at: now() } });
});
subscribe('switchmaster:release', () => send({ type: 'move', move: { kind: 'released', at: now() } }));
const writer = new Writer({ ...paces[mode], prefix: `${name}:`, set });

process.on('message', (order: Order) => {
  if (order.type === 'write') return write();
  stop(order.master).catch((error: unknown) => {
    process.stderr.write(`${error instanceof Error ? error.stack : String(error)}\n`, () => process.exit(1));
  });
});
send({ type: 'ready' });

async function set(key: string, value: string): Promise<void> {
  try {
    await (mode === 'reads' ? client.get(key) : client.set(key, value));
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    errors[message] = (errors[message] ?? 0) + 1;
    throw error;
  }
  if (awaitsFirstAck) send({ type: 'move', move: { kind: 'first-ack', at: now() } });
  awaitsFirstAck = false;
}

function write(): void {
  delay.enable();
  writer.start();
  setInterval(() => {
    const { acked, pending } = writer;
    send({ type: 'progress', progress: { at: now(), acked, pending } });
  }, progressMs);
}

async function stop(master: Address): Promise<void> {
  await writer.stop({ timeoutMs: patienceMs });
  const stoodStillMs = delay.max / 1e6;
  using connection = await connectRedis({ ...master, timeoutMs: 10_000 });
  const onMaster: ReadMany = async (keys) => (await connection.command('MGET', ...keys)) as (string | null)[];
  // Readers leave nothing to look up.
  const readBack: ReadMany = async (keys) => keys.map((key) => key.slice(name.length + 1));
  const { acks, ...figures } = await writer.check(mode === 'reads' ? readBack : (client.lookUp ?? onMaster));
  const account: Account = {
    ...figures,
    errors,
    stoodStillMs,
    acks: acks.map(({ atMs, lost }) => ({ at: performance.timeOrigin + atMs, lost })),
  };
  process.send?.({ type: 'account', account } satisfies Report, () => process.exit());
}

/** With a fraction. All processes of a machine read the same time. */
function now(): number {
  return performance.timeOrigin + performance.now();
}

function send(report: Report): void {
  process.send?.(report);
}
