import { runsAllOutages, clientsForLevel } from '@switchmaster/test-support/test-level';
import { optionParitySuite } from '@switchmaster/testing/parity';
import { describe, it } from 'vitest';
import { apiSetsFor, harnesses, optionSets } from './parity.ts';

const scenarios = runsAllOutages ? undefined : (['planned failover', 'crash'] as const);

for (const harness of clientsForLevel(harnesses, runsAllOutages)) {
  optionParitySuite({ describe, it }, harness, optionSets, scenarios);
  optionParitySuite(
    { describe, it },
    { ...harness, name: `${harness.name}, API` },
    apiSetsFor(harness.name),
    scenarios,
  );
}
