import { setTimeout as sleep } from 'node:timers/promises';
import { Writer, type WriterStats } from '@switchmaster/testing';
import type { Client } from './clients/client.ts';
import type { Fault } from './faults.ts';
import { type DrillKeys, readMany, ttlSeconds } from './keys.ts';
import type { DrillTarget } from './target.ts';

/** How long the client writes before the fault, and again after the recovery. */
const steadyMs = 1000;
/** How long the recovery from a fault may take. */
const faultTimeoutMs = 60_000;
/** How long to wait for the last replies. */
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

/** Writes keys, injects the fault, and checks that the final master has every acknowledged key. */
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
  log(`verifying ${writer.acked} acknowledged keys`);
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

/** Waits until the client's writes are being acknowledged, or until the timeout. */
async function awaitSteadyWrites(writer: Writer, { perSecond, signal, log }: DrillOptions): Promise<void> {
  const acked = writer.acked;
  const requiredAcks = acked + Math.max(1, Math.round((perSecond * steadyMs) / 2000));
  await sleep(steadyMs, undefined, { signal });
  for (const deadline = performance.now() + faultTimeoutMs; writer.acked < requiredAcks;) {
    if (performance.now() > deadline)
      return log(
        `timed out waiting for writes to be acknowledged after ${faultTimeoutMs / 1000} s. The drill continues; see its report for the client's errors`,
      );
    await sleep(50, undefined, { signal });
  }
}

async function awaitRecovery({ target, fault, signal, log }: DrillOptions): Promise<void> {
  const deadline = performance.now() + faultTimeoutMs;
  // A node closes its connections while it is being demoted.
  while (!(await fault.isOver(target).catch(() => false))) {
    if (performance.now() > deadline)
      return log(
        `timed out waiting for the old master to be demoted after ${faultTimeoutMs / 1000} s. Run "switchmaster doctor" after the drill to check for a second master`,
      );
    await sleep(100, undefined, { signal });
  }
}
