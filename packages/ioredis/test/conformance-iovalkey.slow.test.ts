import { isFullRun } from '@switchmaster/test-support/test-level';
import { Redis } from 'iovalkey';
import { conformance } from './harness.ts';

// The other libraries run with the default.
conformance("iovalkey with switchOn: 'promotion'", Redis, isFullRun ? 'all' : 'brief', {
  switchOn: 'promotion',
});
