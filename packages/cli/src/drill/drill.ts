import { setTimeout as sleep } from 'node:timers/promises';
import { Writer, type WriterStats } from '@switchmaster/testing';
import type { Client } from './clients/client.ts';
import type { Fault } from './faults.ts';
import { type DrillKeys, readMany, ttlSeconds } from './keys.ts';
import type { DrillTarget } from './target.ts';

/** Writing goes on for this long before the fault, and after all is over. */
const steadyMs = 1000;
/** The deadline for a fault and its consequences. */
const faultTimeoutMs = 60_000;
/** The deadline for the last answers. */
const drainTimeoutMs = 5000;

export interface DrillOptions {
  readonly target: DrillTarget;
  readonly client: Client;
  readonly fault: Fault;
  readonly keys: DrillKeys;
  readonly perSecond: number;
  readonly signal: AbortSignal;
  readonly log: (line: string) => void;
}

/** Writes, causes the fault, and looks up every acknowledged key on the final master. */
export async function drill(options: DrillOptions): Promise<WriterStats> {
  const { target, fault, log } = options;
  const writer = createWriter(options);
  try {
    log('writing');
    writer.start();
    await awaitSteadyWrites(writer, options);
    log(fault.title);
    await fault.inject(target);
    await awaitRecovery(options);
    await awaitSteadyWrites(writer, options);
  } finally {
    await writer.stop({ timeoutMs: options.signal.aborted ? 0 : drainTimeoutMs });
  }
  log(`looking ${writer.acked} acknowledged keys up`);
  const address = await target.resolver.master({ signal: AbortSignal.timeout(faultTimeoutMs) });
  using master = await target.servers.connect('node', address);
  return await writer.check((keys) => readMany(master, keys));
}

function createWriter({ client, keys, perSecond }: DrillOptions): Writer {
  return new Writer({
    prefix: keys.prefix,
    perSecond,
    set: (key, value) => {
      keys.track(key);
      return client.set(key, value, ttlSeconds);
    },
  });
}

/** Waits until some writes are acknowledged, or until the deadline. */
async function awaitSteadyWrites(writer: Writer, { perSecond, signal, log }: DrillOptions): Promise<void> {
  const acked = writer.acked;
  const enough = acked + Math.max(1, Math.round((perSecond * steadyMs) / 2000));
  await sleep(steadyMs, undefined, { signal });
  for (const deadline = performance.now() + faultTimeoutMs; writer.acked < enough;) {
    if (performance.now() > deadline) return log('writes are not answered any more');
    await sleep(50, undefined, { signal });
  }
}

async function awaitRecovery({ target, fault, signal, log }: DrillOptions): Promise<void> {
  const deadline = performance.now() + faultTimeoutMs;
  // A node that is being demoted refuses connections for a moment.
  while (!(await fault.isOver(target).catch(() => false))) {
    if (performance.now() > deadline) return log('the old master was not demoted in time');
    await sleep(100, undefined, { signal });
  }
}
