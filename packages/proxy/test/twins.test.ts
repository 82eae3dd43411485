import { runsAllOutages, clientsForLevel } from '@switchmaster/test-support/test-level';
import { adapterTwins } from '@switchmaster/testing/twins';
import { describe, it } from 'vitest';
import { twins } from './twins.ts';

for (const client of clientsForLevel(Object.values(twins), runsAllOutages)) {
  adapterTwins({ describe, it }, client);
}
