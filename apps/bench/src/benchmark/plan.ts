import type { Mode } from '../scenario/messages.ts';
import { scenarioNamed, type Scenario } from '../scenario/scenarios.ts';
import { loads, type Load } from './loads.ts';

export interface FaultStep {
  readonly scenario: Scenario;
  readonly mode: Mode;
  readonly clients: readonly string[];
  readonly runs: number;
}

/** What one run of the benchmark measures. */
export interface Plan {
  readonly faults: readonly FaultStep[];
  readonly loads: readonly Load[];
}

/** The rows of the failover table: a label by client name. */
export const failoverRows: Readonly<Record<string, string>> = {
  'switchmaster-ioredis6': '**ioredis with switchmaster**',
  ioredis6: 'ioredis',
  'ioredis6-tuned': 'ioredis, tuned',
  'switchmaster-node-redis6': '**node-redis with switchmaster**',
  'node-redis6': 'node-redis',
  'switchmaster-valkey-glide': '**GLIDE with switchmaster**',
  'switchmaster-proxy': '**switchmaster proxy**',
  haproxy: 'HAProxy',
};

/** The rows of the throughput table. */
export const throughputRows: Readonly<Record<string, string>> = {
  'switchmaster-ioredis6': 'ioredis',
  'switchmaster-ioredis6-durable': 'ioredis with `durable`',
  'switchmaster-node-redis6-default': 'node-redis',
  'switchmaster-valkey-glide': 'GLIDE',
  'switchmaster-cache-manager': 'cache store, `get()`',
  'switchmaster-proxy': 'switchmaster proxy',
  haproxy: 'HAProxy',
};

/** Only what the published tables show, in about ten minutes on two cores. */
export const reportPlan: Plan = {
  faults: Object.entries({ S3: 3, S15: 1, S1: 3, S2: 3 }).map(([id, runs]) => ({
    scenario: scenarioNamed(id),
    mode: 'serial',
    clients: Object.keys(failoverRows),
    runs,
  })),
  loads: loads
    .filter(({ id }) => /^(set|get)-(1|50)$/.test(id))
    .map((load) => ({ ...load, rounds: 3, clients: Object.keys(throughputRows) })),
};
