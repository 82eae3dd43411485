/** The description of each entry point, for the index of the reference. */
export const moduleSummaries: ReadonlyMap<string, string> = new Map([
  [
    '@switchmaster/core',
    'The resolver, which tracks the master, and the failover stream for custom clients.',
  ],
  ['@switchmaster/core/adapter', 'Building blocks for authors of client adapters.'],
  ['@switchmaster/ioredis', 'An ioredis or iovalkey client that follows the master.'],
  [
    '@switchmaster/ioredis/bundle',
    'What bundlers load for `@switchmaster/ioredis`. It imports ioredis statically.',
  ],
  ['@switchmaster/ioredis/register', 'The preload hook for ioredis and iovalkey.'],
  ['@switchmaster/node-redis', 'A node-redis client, pool and sentinel object that follow the master.'],
  [
    '@switchmaster/node-redis/client',
    'The node-redis adapter for `@redis/client`, which has no Redis modules.',
  ],
  ['@switchmaster/node-redis/register', "The preload hook for node-redis' `createSentinel()`."],
  ['@switchmaster/valkey-glide', 'A Valkey GLIDE client that follows the master.'],
  ['@switchmaster/nestjs', 'The NestJS module, with its decorators and injection tokens.'],
  ['@switchmaster/nestjs/ioredis', 'Makes the NestJS module create ioredis clients.'],
  ['@switchmaster/nestjs/node-redis', 'Makes the NestJS module create node-redis clients.'],
  ['@switchmaster/nestjs/terminus', 'A health indicator for Terminus.'],
  ['@switchmaster/nestjs/microservices', "Nest's Redis transport with Sentinel failover."],
  ['@switchmaster/nestjs/testing', 'Replaces the connections of a Nest application in tests.'],
  ['@switchmaster/cache-manager', 'A store for cache-manager and Keyv.'],
  ['@switchmaster/proxy', 'One address that always leads to the master.'],
  ['@switchmaster/telemetry/prometheus', 'Prometheus metrics for a resolver.'],
  ['@switchmaster/telemetry/opentelemetry', 'OpenTelemetry metrics and spans for a resolver.'],
  ['@switchmaster/testing', 'Real Sentinel deployments with fault injection, and fake servers.'],
  ['@switchmaster/testing/conformance', 'The failover scenarios that every adapter must pass.'],
  ['@switchmaster/testing/differential', 'Compares an adapter with its plain library on random programs.'],
  [
    '@switchmaster/testing/parity',
    "Compares the effect of a library's options with and without its adapter.",
  ],
  ['@switchmaster/testing/kubernetes', 'Simulated pods, DNS and StatefulSets.'],
]);

/** The exports that a new user needs first. Each page lists its own before all others, in this order. */
export const mainExports: readonly string[] = [
  'createResolver',
  'createFailoverStream',
  'createClientFactory',
  'createRedis',
  'createClient',
  'createGlideClient',
  'createStore',
  'createProxy',
  'SwitchmasterModule',
  'InjectRedis',
  'startCluster',
];
