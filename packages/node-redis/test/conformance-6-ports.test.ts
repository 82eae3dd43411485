import { isFullRun, isShortRun } from '@switchmaster/test-support/test-level';
import { adapterConformance } from '@switchmaster/testing/conformance';
import * as library from 'redis';
import { describe, it } from 'vitest';
import { harness, options, rotations } from './harness.ts';

adapterConformance(
  { describe, it },
  { ...harness('node-redis 6, ports', library), rotations: rotations(library) },
  {
    ...options,
    scenarios: isShortRun ? 'brief' : isFullRun ? 'all' : 'client',
    cluster: { addressing: 'ports' },
  },
);
