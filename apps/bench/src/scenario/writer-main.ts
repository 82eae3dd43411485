// Entry point of a writer process. Each client gets its own process, so it cannot stall another's event loop.

import { subscribe } from 'node:diagnostics_channel';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import type { HoldEvent } from '@switchmaster/core';
import { type Address, connectRedis, type ReadMany, Writer } from '@switchmaster/testing';
import { clientSpec } from '../clients/index.ts';
import {
  type WriterResult,
  type ParentMessage,
  loadProfiles,
  type WriterMessage,
  type WriterConfig,
} from './messages.ts';

const progressMs = 50;
/** A write without a reply this long after the run ends counts as hung. */
const hungAfterMs = 1000;

const { clientName: name, deployment, mode } = JSON.parse(process.argv[2] ?? '') as WriterConfig;
const errors: Record<string, number> = {};
const delay = monitorEventLoopDelay({ resolution: 5 });
let awaitsFirstAck = false;

process.on('disconnect', () => process.exit());
// The parent may have exited while this file was loading.
if (!process.connected) process.exit();
// A rejection that a library leaves unhandled must not end the process: the client may recover.
process.on('unhandledRejection', () => {});

const client = await clientSpec(name).connect(deployment, {
  role: mode === 'reads' ? 'replica' : 'master',
  onEvent: (event) => {
    awaitsFirstAck = event.kind === 'connected';
    send({ type: 'event', event: { ...event, at: now() } });
  },
});
subscribe('switchmaster:hold', (hold) => {
  send({ type: 'event', event: { kind: 'held', reason: (hold as HoldEvent).reason, at: now() } });
});
subscribe('switchmaster:release', () => send({ type: 'event', event: { kind: 'released', at: now() } }));
const writer = new Writer({ ...loadProfiles[mode], prefix: `${name}:`, set });

process.on('message', (command: ParentMessage) => {
  if (command.type === 'write') return write();
  stop(command.master).catch((error: unknown) => {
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
  if (awaitsFirstAck) send({ type: 'event', event: { kind: 'first-ack', at: now() } });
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
  await writer.stop({ timeoutMs: hungAfterMs });
  const maxStallMs = delay.max / 1e6;
  using connection = await connectRedis({ ...master, timeoutMs: 10_000 });
  const onMaster: ReadMany = async (keys) => (await connection.command('MGET', ...keys)) as (string | null)[];
  // A read scenario has no writes to verify.
  const readBack: ReadMany = async (keys) => keys.map((key) => key.slice(name.length + 1));
  const { acks, ...stats } = await writer.check(mode === 'reads' ? readBack : (client.readBack ?? onMaster));
  const result: WriterResult = {
    ...stats,
    errors,
    maxStallMs,
    acks: acks.map(({ atMs, lost }) => ({ at: performance.timeOrigin + atMs, lost })),
  };
  process.send?.({ type: 'result', result } satisfies WriterMessage, () => process.exit());
}

/** Unix time in fractional milliseconds, comparable between processes. */
function now(): number {
  return performance.timeOrigin + performance.now();
}

function send(report: WriterMessage): void {
  process.send?.(report);
}
