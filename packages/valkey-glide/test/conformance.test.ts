import { isFullRun } from '@switchmaster/test-support/test-level';
import { adapterConformance } from '@switchmaster/testing/conformance';
import { describe, it } from 'vitest';
import { harness } from './harness.ts';

adapterConformance({ describe, it }, harness, {
  scenarios: isFullRun ? 'all' : 'brief',
  capabilities: { inFlight: 'rejected', duplicate: false },
  report: (results) =>
    process.env['SWITCHMASTER_FIGURES'] && process.stdout.write(`${JSON.stringify(results)}\n`),
});
