import { test } from 'node:test';
import { startCluster } from '@switchmaster/testing';

/**
 * A test with its own deployment: one node and one sentinel, unless `options` say otherwise. `closeLater()` takes a
 * function that runs before the servers stop.
 */
export function program(title, options, run) {
  void test(title, { timeout: 60_000 }, async (t) => {
    const cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 30_000, ...options });
    const cleanups = [];
    t.after(async () => {
      await Promise.allSettled(cleanups.map(async (cleanup) => await cleanup()));
      await cluster.stop();
    });
    const sentinels = cluster.sentinels.map(({ host, port }) => ({ host, port }));
    await run({
      cluster,
      master: await cluster.master(),
      deployment: { name: cluster.name, sentinels },
      closeLater: (cleanup) => void cleanups.push(cleanup),
    });
  });
}

/** Unlike `events.once()`, this does not reject on `error`. */
export const nextEvent = (emitter, name) => new Promise((resolve) => emitter.once(name, resolve));

export const ignoreErrors = (client) => client.on('error', () => {});

// A client that a failed program leaves open must not keep the process running.
setTimeout(() => process.exit(1), 300_000).unref();
