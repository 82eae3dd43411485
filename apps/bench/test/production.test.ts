import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { productionSettings } from '../src/production/deployment.ts';

const read = (path: string): string =>
  readFileSync(new URL(`../../../docs/${path}`, import.meta.url), 'utf8');
const { downAfterMs, failoverTimeoutMs, nodeConfig, nodeUsers = [], sentinelUsers = [] } = productionSettings;

test.each(['production.md', 'kubernetes/redis.yaml'])(
  '%s has the timers and limits of the benchmark',
  (path) => {
    const settings = {
      'down-after-milliseconds mymaster': String(downAfterMs),
      'failover-timeout mymaster': String(failoverTimeoutMs),
      'min-replicas-to-write': nodeConfig?.['min-replicas-to-write'],
      'min-replicas-max-lag': nodeConfig?.['min-replicas-max-lag'],
    };
    const found = Object.keys(settings).map((name) => [
      name,
      new RegExp(`${name} (\\d+)`).exec(read(path))?.[1],
    ]);
    expect(Object.fromEntries(found)).toEqual(settings);
  },
);

test('production.md has the users of the benchmark, and the permissions of security.md', () => {
  expect(read('production.md').match(/^user .*/gm)).toEqual([...nodeUsers, ...sentinelUsers]);
  expect(read('security.md')).toContain(sentinelUsers[0]?.replace('sentinel-secret', 'secret'));
});
