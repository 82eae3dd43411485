import type { Mode } from '../scenario/messages.ts';
import { scenarioNamed, type Scenario } from '../scenario/scenarios.ts';
import { conditions, type Condition } from './conditions.ts';
import type { Load } from './loads.ts';
import type { SectionName } from './results.ts';
import { publishedLoads, type ThroughputLoad } from './throughput/loads.ts';

export interface FaultStep {
  readonly section: SectionName;
  readonly scenario: Scenario;
  readonly mode: Mode;
  readonly clients: readonly string[];
  readonly runs: number;
}

/** What one run of the benchmark measures. */
export interface Plan {
  readonly faults: readonly FaultStep[];
  readonly throughput: readonly ThroughputLoad[];
  /** The measurements of latency and memory. */
  readonly loads: readonly Load[];
  readonly conditions: readonly Condition[];
  /** The faults for the cache stores. */
  readonly cacheFaults: readonly Scenario[];
  readonly cacheCalls: boolean;
  readonly durable: boolean;
  readonly production: boolean;
  readonly pubSub: boolean;
  readonly service: boolean;
  /** How far the replica is behind. */
  readonly lagsMs: readonly number[];
  /** The jobs in each call of `addBulk()`. */
  readonly bulkSizes: readonly number[];
}

/** The rows of the README's table: a label by client name. Both node-redis clients are `createSentinel()`. */
export const headlineRows: Readonly<Record<string, string>> = {
  'switchmaster-ioredis6': '**ioredis with switchmaster**',
  ioredis6: 'ioredis',
  'ioredis6-tuned': 'ioredis, tuned',
  'switchmaster-node-redis6-sentinel': '**node-redis with switchmaster**',
  'node-redis6': 'node-redis',
};

/** Tuning affects only failovers. */
export const serviceRows: Readonly<Record<string, string>> = Object.fromEntries(
  Object.entries(headlineRows).filter(([name]) => !name.endsWith('-tuned')),
);

export const failoverRows: Readonly<Record<string, string>> = {
  ...headlineRows,
  'switchmaster-ioredis6-promotion': "ioredis with `switchOn: 'promotion'` (can lose writes)",
  'switchmaster-node-redis6': '**`createClient()`, `repeat`**',
  'switchmaster-valkey-glide': '**GLIDE with switchmaster**',
  'switchmaster-proxy': '**switchmaster proxy**',
  haproxy: 'HAProxy',
};

export const productionRows: Readonly<Record<string, string>> = {
  'switchmaster-ioredis6': '**ioredis with switchmaster**',
  'ioredis6-tuned': 'ioredis, tuned',
};

/** The clients that are measured and checked on the production deployment. The table shows only `productionRows`. */
export const productionClients: readonly string[] = [
  ...Object.keys(productionRows),
  'ioredis6',
  'switchmaster-node-redis6-default',
  'node-redis6',
  'switchmaster-cache-manager',
  'keyv-redis',
];

export const pubSubRows: Readonly<Record<string, string>> = {
  'switchmaster-ioredis6': 'ioredis with switchmaster',
  'switchmaster-node-redis6-default': 'node-redis with switchmaster',
  'switchmaster-proxy': 'switchmaster proxy',
  'ioredis6-detector': 'ioredis with `failoverDetector`',
};

export const lagsMs: readonly number[] = [25, 100, 500];
const bulkSizes: readonly number[] = [500, 4000];

/** The libraries that are compared under each condition. */
export const conditionRows: Readonly<Record<string, string>> = {
  'switchmaster-ioredis6': 'ioredis',
  'switchmaster-node-redis6-default': 'node-redis',
};

export const guardRows: Readonly<Record<string, string>> = {
  'switchmaster-ioredis6': '**ioredis with switchmaster**',
  ioredis6: 'ioredis',
  'switchmaster-node-redis6': '**`createClient()`, `repeat`**',
  'node-redis6': 'node-redis',
};

export const durableRows: Readonly<Record<string, string>> = {
  'switchmaster-ioredis6': 'ioredis with switchmaster',
  'switchmaster-ioredis6-durable': 'with `durable: { replicas: 1 }`',
};

export const partitionRows: Readonly<Record<string, string>> = {
  ...durableRows,
  'switchmaster-ioredis6-minority': "with `onMinority: 'hold'`",
};

export const cacheRows: Readonly<Record<string, string>> = {
  'switchmaster-cache-manager': '**`createStore()`**',
  'keyv-redis': '`@keyv/redis`',
};

const publishedFaults: readonly FaultStep[] = [
  ...Object.entries({ failover: 3, crash: 3, hang: 3, 'hang-counters': 3, 'failover-bulk': 1 }).map(
    ([id, runs]) => step('faults', id, failoverRows, runs),
  ),
  step('coordinated', 'coordinated', headlineRows, 5),
  step('features', 'guarded-crash:30000', guardRows, 3),
  step('features', 'minority', partitionRows, 1),
];

/** Only what the published tables show, for the given sections. */
export function reportPlan(sections: readonly SectionName[]): Plan {
  const hasFeatures = sections.includes('features');
  return {
    faults: publishedFaults.filter(({ section }) => sections.includes(section)),
    throughput: sections.includes('throughput') ? publishedLoads : [],
    loads: [],
    conditions: sections.includes('conditions') ? conditions : [],
    cacheFaults: hasFeatures ? ['failover', 'crash', 'hang'].map(scenarioNamed) : [],
    cacheCalls: sections.includes('cache-calls'),
    durable: hasFeatures,
    production: sections.includes('production'),
    pubSub: sections.includes('pubsub'),
    service: sections.includes('service'),
    lagsMs: sections.includes('lag') ? lagsMs : [],
    bulkSizes: sections.includes('lag') ? bulkSizes : [],
  };
}

function step(section: SectionName, id: string, rows: object, runs: number): FaultStep {
  return { section, scenario: scenarioNamed(id), mode: 'serial', clients: Object.keys(rows), runs };
}
