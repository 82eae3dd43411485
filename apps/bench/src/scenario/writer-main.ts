// Entry point of a writer process. Each client gets its own process, so it cannot stall another's event loop.

import { subscribe } from 'node:diagnostics_channel';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import type { HoldEvent } from '@switchmaster/core';
import { type Address, connectRedis, type ReadMany, Writer } from '@switchmaster/testing';
import { clientSpec } from '../clients/index.ts';
import type { Client } from '../clients/types.ts';
import { sendEvent, serveCalls } from '../util/remote.ts';
import {
  loadProfiles,
  type Mode,
  type Progress,
  type TimedEvent,
  type WriterConfig,
  type WriterResult,
} from './messages.ts';

const progressMs = 50;
/** A write without a reply this long after the run ends counts as hung. */
const hungAfterMs = 1000;

const send: (event: TimedEvent | Progress) => void = sendEvent;
const errors: Record<string, number> = {};
const delay = monitorEventLoopDelay({ resolution: 5 });
let awaitsFirstAck = false;
let client: Client;
let writer: Writer;
let config: WriterConfig;

export type WriterHost = { connect: typeof connect; write: typeof write; stop: typeof stop };

// A rejection that a library leaves unhandled must not end the process: the client may recover.
process.on('unhandledRejection', () => {});
serveCalls<WriterHost>(() => ({ connect, write, stop }));

async function connect(options: WriterConfig): Promise<void> {
  config = options;
  client = await clientSpec(config.clientName).connect(config.deployment, {
    role: config.mode === 'reads' ? 'replica' : 'master',
    onEvent: (event) => {
      awaitsFirstAck = event.kind === 'connected';
      send({ ...event, at: now() });
    },
  });
  subscribe('switchmaster:hold', (hold) =>
    send({ kind: 'held', reason: (hold as HoldEvent).reason, at: now() }),
  );
  subscribe('switchmaster:release', () => send({ kind: 'released', at: now() }));
  writer = new Writer({ ...loadProfiles[config.mode], prefix: `${config.clientName}:`, set });
}

async function set(key: string, value: string): Promise<void> {
  try {
    await call(key, value);
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    errors[message] = (errors[message] ?? 0) + 1;
    throw error;
  }
  if (awaitsFirstAck) send({ kind: 'first-ack', at: now() });
  awaitsFirstAck = false;
}

function call(key: string, value: string): Promise<unknown> {
  if (config.mode === 'reads') return client.get(key);
  if (config.mode !== 'counters') return client.set(key, value);
  return client.incr?.(key) ?? Promise.reject(new Error('This client has no INCR.'));
}

function write(): void {
  delay.enable();
  writer.start();
  setInterval(() => send({ at: now(), acked: writer.acked, pending: writer.pending }), progressMs);
}

async function stop(master: Address): Promise<WriterResult> {
  const { clientName: name, mode } = config;
  await writer.stop({ timeoutMs: hungAfterMs });
  const maxStallMs = delay.max / 1e6;
  using connection = await connectRedis({ ...master, timeoutMs: 10_000 });
  const onMaster: ReadMany = async (keys) => (await connection.command('MGET', ...keys)) as (string | null)[];
  const expected = (key = ''): string => key.slice(name.length + 1);
  const readBack: Partial<Record<Mode, ReadMany>> = {
    // A read scenario has no writes to verify.
    reads: async (keys) => keys.map(expected),
    counters: async (keys) => (await onMaster(keys)).map((count, at) => count && expected(keys[at])),
  };
  const { acks, ...stats } = await writer.check(readBack[mode] ?? client.readBack ?? onMaster);
  return {
    ...stats,
    errors,
    maxStallMs,
    acks: acks.map(({ atMs, lost }) => ({ at: performance.timeOrigin + atMs, lost })),
  };
}

/** Unix time in fractional milliseconds, comparable between processes. */
function now(): number {
  return performance.timeOrigin + performance.now();
}
