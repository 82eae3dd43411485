import { runsAllOutages } from '@switchmaster/test-support/test-level';
import { adapterConformance, type ConformanceCapabilities } from '@switchmaster/testing/conformance';
import * as redis from 'redis';
import * as redis5 from 'redis5';
import { describe, it } from 'vitest';
import type { SwitchmasterClientOptions } from '../src/start.ts';
import { harness, options } from './harness.ts';

interface Set extends SwitchmasterClientOptions {
  readonly repeat?: boolean;
}

/** A busy machine takes its time to confirm a write. */
const durable = { timeoutMs: 20_000 };
const readReplicas = { afterWriteMs: 5000 };

const each: readonly Set[] = [{ durable }, { readReplicas }, { repeat: true }];

/** A write that was run and not confirmed when its connection was lost is in doubt, whatever is repeated. */
function capabilitiesOf({ repeat, durable: waits }: Set): ConformanceCapabilities | undefined {
  return repeat ? { inFlight: waits ? 'rejected' : 'resent', refused: 'resent' } : options.capabilities;
}

/** Each option on its own is played with the outages, and otherwise all of them at once. */
const sets: readonly Set[] = runsAllOutages ? each : [Object.assign({}, ...each) as Set];
const libraries = runsAllOutages
  ? { 'node-redis 6': redis, 'node-redis 5': redis5 }
  : { 'node-redis 6': redis };

for (const [name, library] of Object.entries(libraries)) {
  for (const set of sets) {
    const title = `${name} with ${Object.keys(set).join(', ')}`;
    const own = { ...options, capabilities: capabilitiesOf(set) };
    adapterConformance({ describe, it }, harness(title, library, set), own);
  }
}
