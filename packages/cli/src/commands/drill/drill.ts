import { setTimeout as sleep } from 'node:timers/promises';
import { Writer, type WriterStats } from '@switchmaster/testing';
import { withoutPeriod } from '../../terminal/format.ts';
import type { Client } from './clients/client.ts';
import type { Fault } from './faults.ts';
import { type DrillKeys, readMany, ttlSeconds } from './keys.ts';
import { assertSameMaster, type DrillContext } from './target.ts';

/** How long the client writes before the fault, and again after the recovery. */
const steadyMs = 1000;
/** How long writes may be rejected before the fault. A client may reject them while it connects. */
const startupMs = 5000;
/** How long to wait for the last replies. */
const drainTimeoutMs = 5000;

export interface DrillOptions extends DrillContext {
  readonly client: Client;
  readonly fault: Fault;
  readonly keys: DrillKeys;
  readonly perSecond: number;
}

export interface DrillResult extends WriterStats {
  /** Set if the fault did not take effect, or writes did not resume. */
  readonly reason: string | undefined;
}

interface Load {
  readonly writer: Writer;
  /** The error of the latest write that has settled. */
  lastError: Error | undefined;
}

/** Writes keys, injects the fault, and checks that the final master has every acknowledged key. */
export async function drill(options: DrillOptions): Promise<DrillResult> {
  const { target, fault, timeoutMs, log } = options;
  await fault.prepare?.(options);
  const load = createLoad(options);
  const { writer } = load;
  let reason: string | undefined;
  try {
    log('writing');
    writer.start();
    await requireWrites(load, options);
    reason = await runFault(load, options);
  } finally {
    await writer.stop({ timeoutMs: options.signal.aborted ? 0 : drainTimeoutMs });
  }
  log(`verifying ${writer.acked} acknowledged keys`);
  const address = await target.resolver.master({ signal: AbortSignal.timeout(timeoutMs) });
  using master = await target.servers.connect('node', address);
  return { ...(await writer.check((keys) => readMany(master, keys))), reason };
}

function createLoad({ client, keys, perSecond }: DrillOptions): Load {
  const set = async (key: string, value: string): Promise<void> => {
    keys.track(key);
    try {
      await client.set(key, value, ttlSeconds);
      load.lastError = undefined;
    } catch (error) {
      load.lastError = error as Error;
      throw error;
    }
  };
  const load: Load = { writer: new Writer({ prefix: keys.prefix, perSecond, set }), lastError: undefined };
  return load;
}

async function requireWrites(load: Load, options: DrillOptions): Promise<void> {
  if (await awaitSteadyWrites(load, options, startupMs)) return;
  const error = load.lastError?.message ?? `no reply within ${options.timeoutMs / 1000} s`;
  throw new Error(
    `no fault was injected, because the client cannot write: ${withoutPeriod(error)}. Check that the user may write keys with --prefix, or run "switchmaster doctor"`,
  );
}

/** Injects the fault, and returns why the drill has failed, if it has. */
async function runFault(load: Load, options: DrillOptions): Promise<string | undefined> {
  const { target, fault, timeoutMs, log } = options;
  assertSameMaster(target);
  log(fault.title);
  await fault.inject(options);
  const unfinished = await awaitRecovery(options);
  const hasResumed = await awaitSteadyWrites(load, options);
  const failure = unfinished ?? (hasResumed ? undefined : 'writes did not resume');
  return failure && `${failure} within ${timeoutMs / 1000} s`;
}

/** Waits until the client's writes are being acknowledged. Returns whether they are. */
async function awaitSteadyWrites(
  load: Load,
  { perSecond, timeoutMs, signal }: DrillOptions,
  maxRejectedMs = timeoutMs,
): Promise<boolean> {
  const startedAt = performance.now();
  const { acked } = load.writer;
  const hasWritten = (count: number): boolean => load.writer.acked >= acked + count && !load.lastError;
  await sleep(steadyMs, undefined, { signal });
  while (!hasWritten(Math.ceil((perSecond * steadyMs) / 2000))) {
    const elapsedMs = performance.now() - startedAt;
    if (load.lastError && elapsedMs > maxRejectedMs) return false;
    // A distant client may never reach the rate.
    if (elapsedMs > timeoutMs) return hasWritten(1);
    await sleep(50, undefined, { signal });
  }
  return true;
}

/** Waits until the fault is over. Returns what is still missing at the timeout. */
async function awaitRecovery({
  target,
  fault,
  timeoutMs,
  signal,
}: DrillOptions): Promise<string | undefined> {
  const deadline = performance.now() + timeoutMs;
  for (;;) {
    const unfinished = await fault.unfinished?.(target);
    if (unfinished === undefined || performance.now() > deadline) return unfinished;
    await sleep(100, undefined, { signal });
  }
}
