import { createResolver } from '@switchmaster/core';
import { describe } from '@switchmaster/test-support/loopbacks';
import { adapterConformance } from '@switchmaster/testing/conformance';
import * as library from 'redis';
import { it } from 'vitest';
import { harness, options } from './harness.ts';

// The other files run with the default.
const withEarlyMove: ReturnType<typeof harness> = {
  ...harness("node-redis 6, hosts, switchOn: 'promotion'", library),
  createResolver: (own) => createResolver({ ...own, switchOn: 'promotion' }),
};

adapterConformance({ describe, it }, withEarlyMove, {
  ...options,
  cluster: { addressing: 'hosts' },
});
