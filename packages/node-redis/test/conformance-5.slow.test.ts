import { describe as describeOnHosts } from '@switchmaster/test-support/loopbacks';
import { clientsForLevel } from '@switchmaster/test-support/test-level';
import { adapterConformance } from '@switchmaster/testing/conformance';
import * as library from 'redis5';
import { describe, it } from 'vitest';
import { harness, options } from './harness.ts';

for (const addressing of clientsForLevel(['ports', 'hosts'] as const)) {
  const runner = { describe: addressing === 'hosts' ? describeOnHosts : describe, it };
  adapterConformance(runner, harness(`node-redis 5, ${addressing}`, library), {
    ...options,
    cluster: { addressing },
  });
}
