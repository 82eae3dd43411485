import { runsAllOutages, clientsForLevel } from '@switchmaster/test-support/test-level';
import { differentialSuite } from '@switchmaster/testing/differential';
import { describe, it } from 'vitest';
import { harnesses, withEarlyMove } from './differential.ts';

for (const client of clientsForLevel(Object.values(harnesses), runsAllOutages)) {
  differentialSuite({ describe, it }, client);
}
if (!runsAllOutages) differentialSuite({ describe, it }, withEarlyMove, { programs: 20 });
