import { describe } from '@switchmaster/test-support/loopbacks';
import { adapterConformance } from '@switchmaster/testing/conformance';
import * as library from 'redis';
import { it } from 'vitest';
import { harness, options } from './harness.ts';

adapterConformance({ describe, it }, harness('node-redis 6, hosts', library), {
  ...options,
  cluster: { addressing: 'hosts' },
});
