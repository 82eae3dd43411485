import { runsAllOutages } from '@switchmaster/test-support/test-level';
import { adapterConformance, type ConformanceCapabilities } from '@switchmaster/testing/conformance';
import * as redis from 'redis';
import * as redis5 from 'redis5';
import { describe, it } from 'vitest';
import type { SwitchmasterClientOptions } from '../src/options.ts';
import { harness, options } from './harness.ts';

interface OptionSet extends SwitchmasterClientOptions {
  readonly repeat?: boolean;
}

/** Confirming a write can take long on a busy machine. */
const durable = { timeoutMs: 20_000 };
const readReplicas = { afterWriteMs: 5000 };

const each: readonly OptionSet[] = [{ durable }, { readReplicas }, { repeat: true }];

/** With `durable`, a write that ran but was not confirmed before the connection was lost is rejected despite `repeat`. */
function capabilitiesOf({ repeat, durable: isDurable }: OptionSet): ConformanceCapabilities | undefined {
  return repeat ? { inFlight: isDurable ? 'rejected' : 'resent', refused: 'resent' } : options.capabilities;
}

/** The run with all outages tests each option separately. Other runs combine them. */
const sets: readonly OptionSet[] = runsAllOutages ? each : [Object.assign({}, ...each) as OptionSet];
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
