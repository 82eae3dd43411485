import { supportsCoordinatedFailover } from '@switchmaster/test-support/server-version';
import { startCluster, until } from '@switchmaster/testing';
import { describe, expect, it } from 'vitest';
import { createFailoverStream } from '../../src/index.ts';
import { assertNoLeaks, resolverOf } from '../support/index.ts';

assertNoLeaks();

describe.runIf(supportsCoordinatedFailover)("Valkey's coordinated failover", () => {
  it.each(['announcement', 'promotion'] as const)(
    "loses, repeats and rejects no write with switchOn: '%s'",
    async (switchOn) => {
      // The handover delays the sentinels' pings, and they must not mark a master as down.
      await using cluster = await startCluster({ downAfterMs: 10_000 });
      const old = await cluster.settled();
      await using resolver = resolverOf(cluster, { switchOn });
      await using stream = createFailoverStream(resolver);
      let replies = '';
      stream.on('data', (data) => (replies += String(data)));
      using writing = setInterval(() => stream.write('*2\r\n$4\r\nINCR\r\n$1\r\nn\r\n'), 2);
      await until(() => replies.length > 100);

      await cluster.sentinelCommand(0, 'SENTINEL', 'FAILOVER', cluster.name, 'COORDINATED');
      const master = await cluster.masterAfter(old);
      const { length } = replies;
      await until(() => replies.length > length + 100);
      clearInterval(writing);
      stream.write('*1\r\n$4\r\nPING\r\n');
      await until(() => replies.endsWith('+PONG\r\n'));

      const counts = replies.split('\r\n').slice(0, -2);
      expect(counts).toEqual(counts.map((_, at) => `:${at + 1}`));
      expect(await master.command('GET', 'n')).toBe(String(counts.length));
      expect(await old.command('INFO', 'commandstats')).toContain('cmdstat_failover:calls=1');
    },
  );
});
