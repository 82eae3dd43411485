/* oxlint-disable eslint/no-console -- the benchmark prints its results */
import { createResolver } from '@switchmaster/core';
import { startCluster, until } from '@switchmaster/testing';
import { createStore, type SwitchmasterStore } from '../src/index.ts';
import { sessionOptions, Visitors } from '../test/sessions.ts';

/**
 * Runs 500 sessions at 500 visits per second through planned failovers and crashes: `pnpm bench:sessions [planned]
 * [crashes]` (default: 10 and 2). The deployment needs about 20 s to settle after each.
 */
const [planned = 10, crashes = 2] = process.argv.slice(2).map(Number);
const faults = Array.from({ length: planned + crashes }, (_, at) => (at < planned ? 'failover' : 'kill'));

await using cluster = await startCluster({ replicas: 2, sentinels: 3, downAfterMs: 1000 });
const resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
const keyv = createStore({ resolver, namespace: 'sessions', ...sessionOptions });
const visitors = new Visitors(keyv, 500);
await visitors.start(500);

for (const [at, fault] of faults.entries()) {
  const old = await cluster.master();
  if (fault === 'failover') await cluster.failover();
  else await cluster.kill(old);
  await cluster.masterAfter(old);
  await until(() => resolver.topology.master?.port !== old.port);
  const { visits } = visitors;
  await until(() => visitors.visits > visits + 500, { timeoutMs: 30_000 });
  if (fault === 'kill') await cluster.restart(old);
  await cluster.settled();
  const { failures, journal, replayed } = (keyv.store as SwitchmasterStore).stats;
  console.log(
    `${at + 1} ${fault}: ${visitors.loggedOut.length} logged out, ${failures} operations failed, ` +
      `${replayed} keys deleted again, ${journal} pending; the longest visit took ${visitors.takeLongestMs().toFixed(0)} ms`,
  );
}
const gone = await visitors.stop();
console.log(`${visitors.visits} visits; ${gone.length} of 500 sessions are gone`);
await keyv.disconnect();
await resolver.close();
