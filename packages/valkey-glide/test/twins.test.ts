import { isFullRun } from '@switchmaster/test-support/test-level';
import { adapterTwins } from '@switchmaster/testing/twins';
import { describe, it } from 'vitest';
import { twins } from './twins.ts';

for (const client of Object.values(twins)) {
  adapterTwins({ describe, it }, client, { programs: isFullRun ? undefined : 10 });
}
