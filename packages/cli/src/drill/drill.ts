import { setTimeout as sleep } from 'node:timers/promises';
import { Writer, type WriterFigures } from '@switchmaster/testing';
import type { Client } from './clients/client.ts';
import type { Fault } from './faults.ts';
import { type Keys, readMany, ttlSeconds } from './keys.ts';
import type { DrillTarget } from './target.ts';

/** Writing goes on for this long before the fault, and after all is over. */
const calmMs = 1000;
/** The deadline for a fault and its consequences. */
const longestMs = 60_000;
/** The deadline for the last answers. */
const patienceMs = 5000;

export interface DrillOptions {
  readonly target: DrillTarget;
  readonly client: Client;
  readonly fault: Fault;
  readonly keys: Keys;
  readonly perSecond: number;
  readonly signal: AbortSignal;
  readonly say: (line: string) => void;
}

/** Writes, causes the fault, and looks up every acknowledged key on the final master. */
export async function drill(options: DrillOptions): Promise<WriterFigures> {
  const { target, fault, say } = options;
  const writer = createWriter(options);
  try {
    say('writing');
    writer.start();
    await calm(writer, options);
    say(fault.title);
    await fault.inject(target);
    await isOver(options);
    await calm(writer, options);
  } finally {
    await writer.stop({ patienceMs: options.signal.aborted ? 0 : patienceMs });
  }
  say(`looking ${writer.acked} acknowledged keys up`);
  const address = await target.resolver.master({ signal: AbortSignal.timeout(longestMs) });
  using master = await target.servers.connect('node', address);
  return await writer.check((keys) => readMany(master, keys));
}

function createWriter({ client, keys, perSecond }: DrillOptions): Writer {
  return new Writer({
    prefix: keys.prefix,
    perSecond,
    set: (key, value) => {
      keys.note(key);
      return client.set(key, value, ttlSeconds);
    },
  });
}

/** Waits until some writes are acknowledged, or until the deadline. */
async function calm(writer: Writer, { perSecond, signal, say }: DrillOptions): Promise<void> {
  const acked = writer.acked;
  const enough = acked + Math.max(1, Math.round((perSecond * calmMs) / 2000));
  await sleep(calmMs, undefined, { signal });
  for (const deadline = performance.now() + longestMs; writer.acked < enough;) {
    if (performance.now() > deadline) return say('writes are not answered any more');
    await sleep(50, undefined, { signal });
  }
}

async function isOver({ target, fault, signal, say }: DrillOptions): Promise<void> {
  const deadline = performance.now() + longestMs;
  // A node that is being demoted refuses connections for a moment.
  while (!(await fault.isOver(target).catch(() => false))) {
    if (performance.now() > deadline) return say('the old master was not demoted in time');
    await sleep(100, undefined, { signal });
  }
}
