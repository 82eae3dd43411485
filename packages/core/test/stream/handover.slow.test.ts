import { eventually, startCluster } from '@switchmaster/testing';
import { expect, test } from 'vitest';
import { createResolver } from '../../src/index.ts';
import { assertNoLeaks, at } from '../support/index.ts';
import { rawClient } from './raw-client.ts';

assertNoLeaks();

test.each(['kill', 'freeze'] as const)(
  'no write is lost if a handover by hand is followed by a %s of the former master',
  async (fault) => {
    await using cluster = await startCluster({ sentinels: 1, downAfterMs: 3000 });
    const former = await cluster.settled();
    const replicas = await cluster.replicas();
    const [chosen, chained] = [at(replicas, 0), at(replicas, 1)];
    // The sentinel must promote the replica that receives no further write.
    await chosen.command('CONFIG', 'SET', 'replica-priority', '0');
    await using resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
    resolver.on('error', () => {});
    const { stream, send } = rawClient(resolver, { inFlight: 'resend', masterTimeoutMs: 60_000 });
    await send('PING');
    await former.command('FAILOVER', 'TO', chosen.host, `${chosen.port}`);
    await eventually(() => expect(resolver.topology.master?.port).toBe(chosen.port));
    expect(await send('SET before 1')).toBe('+OK');
    await eventually(async () => expect(await chained.command('GET', 'before')).toBe('1'));

    await cluster[fault](former);

    expect(await send('SET after 1')).toBe('+OK');
    expect(await chained.command('GET', 'after')).toBe('1');
    stream.destroy();
  },
);
