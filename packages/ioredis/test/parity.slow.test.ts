import { runsAllOutages, clientsForLevel } from '@switchmaster/test-support/test-level';
import { optionParitySuite } from '@switchmaster/testing/parity';
import { describe, it } from 'vitest';
import { harnesses, optionSets } from './parity.ts';

for (const harness of clientsForLevel(Object.values(harnesses), runsAllOutages)) {
  optionParitySuite(
    { describe, it },
    harness,
    optionSets,
    runsAllOutages ? undefined : ['planned failover', 'crash'],
  );
}
