import { runsAllOutages, clientsForLevel } from '@switchmaster/test-support/test-level';
import { adapterLikeness } from '@switchmaster/testing/likeness';
import { describe, it } from 'vitest';
import { likeness, optionSets } from './likeness.ts';

for (const harness of clientsForLevel(Object.values(likeness), runsAllOutages)) {
  adapterLikeness(
    { describe, it },
    harness,
    optionSets,
    runsAllOutages ? undefined : ['planned failover', 'crash'],
  );
}
