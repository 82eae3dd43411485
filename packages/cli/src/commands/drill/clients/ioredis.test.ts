import { expect, it } from 'vitest';
import type { ConnectionOptions } from '../../../options/connection.ts';
import { ioredisOptions } from './ioredis.ts';

it('ioredis uses TLS for the nodes even if the sentinels have none', () => {
  const deployment = { name: 'mymaster', sentinels: ['s1'], sentinel: {}, node: { tls: true } };
  const options = ioredisOptions(deployment as unknown as ConnectionOptions);
  expect(options).toMatchObject({ tls: {}, enableTLSForSentinelMode: true });
  expect(options).not.toHaveProperty('sentinelTLS');
});
