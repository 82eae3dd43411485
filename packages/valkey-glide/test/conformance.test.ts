import { isFullRun } from '@switchmaster/test-support/test-level';
import { adapterConformance } from '@switchmaster/testing/conformance';
import { describe, expect, it } from 'vitest';
import { connectGlide, harness, wrap } from './harness.ts';

/** These scenarios let only the writes in flight fail. GLIDE's default timeout would reject further ones every 250 ms. */
const unresponsiveMaster = /the master hangs, and no client returns|healthy master are silently dropped/;

const connect: typeof harness.connect = async (resolver, options) =>
  unresponsiveMaster.test(expect.getState().currentTestName ?? '')
    ? wrap(connectGlide(resolver, { requestTimeout: 60_000 }))
    : await harness.connect(resolver, options);

adapterConformance(
  { describe, it },
  { ...harness, connect },
  {
    scenarios: isFullRun ? 'all' : 'brief',
    capabilities: { inFlight: 'rejected', duplicate: false },
    report: (results) =>
      process.env['SWITCHMASTER_FIGURES'] && process.stdout.write(`${JSON.stringify(results)}\n`),
  },
);
