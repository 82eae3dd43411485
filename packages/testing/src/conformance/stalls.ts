import assert from 'node:assert/strict';
import { eventually } from '../eventually.ts';
import { randomStall } from '../stalls/stall.ts';
import { sendWithStall } from '../stalls/stalled-command.ts';
import { maxInFlight, type Scenario } from './scenario.ts';

/** The default seeds give a busy loop of 0.8 s and a stop of 4.4 s that span the promotion, and a stop of 0.1 s near it. */
const defaultSeed = 6;
const failovers = 3;

/** The client's process stalls during a planned failover. Writes in flight may be rejected, but none may be lost. */
export function stalls(firstSeed: number = defaultSeed): readonly Scenario[] {
  return Array.from({ length: failovers }, (_, i): Scenario => {
    const stall = randomStall(firstSeed + i);
    const what = stall.kind === 'stop' ? 'is stopped' : 'is busy';
    return {
      title: `no acknowledged write is lost if the process ${what} for ${stall.durationMs} ms (seed ${firstSeed + i})`,
      needs: 'stalls',
      ...(i === 0 && { brief: true }),
      // A proxy would run in this process, so the stall would stop the replication too.
      cluster: { replicas: 1, proxied: false },
      run: async (t) => {
        const { client } = await t.start();
        const writer = t.write(client);
        await writer.more(200);
        const old = await t.cluster.master();
        await eventually(() => sendWithStall(t.sentinel(0), ['SENTINEL', 'FAILOVER', old.name], stall), {
          what: 'a sentinel to accept the failover',
        });
        const master = await t.cluster.masterAfter(old);
        await writer.more(200);
        const { lost, hung, failed, errors } = await t.finish(writer, master);
        assert.deepEqual({ lost, hung }, { lost: 0, hung: 0 });
        // The stall may also have expired the client's own timeouts, for the writes that were waiting.
        assert.ok(failed <= 2 * maxInFlight, `${failed} writes failed: ${errors.join('; ')}`);
        assert.equal(client.isEnded(), false);
      },
    };
  });
}
