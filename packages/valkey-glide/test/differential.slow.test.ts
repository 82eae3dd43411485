import { isFullRun } from '@switchmaster/test-support/test-level';
import { differentialSuite } from '@switchmaster/testing/differential';
import { describe, it } from 'vitest';
import { harnesses } from './differential.ts';

for (const client of Object.values(harnesses)) {
  differentialSuite({ describe, it }, client, { programs: isFullRun ? undefined : 10 });
}
