/** Test files that run only with `pnpm test --long`, as in `.ci/run`. They take half of the total time. */
export const slowTests: readonly string[] = [
  // Whole applications and programs.
  'apps/example/test/crash.test.ts',
  'apps/example/test/failover.test.ts',
  'apps/example/test/main.test.ts',
  'apps/reference/test/compose.test.ts',
  'apps/reference/test/reference.test.ts',
  'apps/bench/test/chaos.test.ts',
  'apps/bench/test/clients.test.ts',
  'apps/bench/test/conditions.test.ts',
  'apps/bench/test/demo.test.ts',
  'apps/bench/test/durable.test.ts',
  'apps/bench/test/runtime.test.ts',
  'packages/cli/test/advice/advice.test.ts',
  'packages/cli/test/advice/fixes.test.ts',
  'packages/cli/test/advice/recovery.test.ts',
  'packages/cli/test/completion.test.ts',
  'packages/cli/test/drill.test.ts',
  'packages/cli/test/repair.test.ts',
  'packages/cli/test/switchover-interrupted.test.ts',
  'packages/cli/test/switchover-paused.test.ts',
  'packages/ioredis/test/register.test.ts',
  'packages/ioredis/test/tls.test.ts',
  'packages/node-redis/test/consumers.test.ts',
  'packages/node-redis/test/register.test.ts',
  'packages/proxy/test/third-party-clients.test.ts',

  // A cluster for each test.
  'packages/core/test/stream/faults.test.ts',
  'packages/valkey-glide/test/outage.test.ts',

  // The same suites with other client versions and options.
  'packages/core/test/tls-cluster.test.ts',
  'packages/ioredis/test/conformance-diskless.test.ts',
  'packages/ioredis/test/conformance-ioredis5.test.ts',
  'packages/ioredis/test/conformance-iovalkey.test.ts',
  'packages/ioredis/test/parity.test.ts',
  'packages/node-redis/test/conformance-5.test.ts',
  'packages/node-redis/test/conformance-6-hosts.test.ts',
  'packages/node-redis/test/conformance-options.test.ts',
  'packages/node-redis/test/parity.test.ts',

  // Randomized tests and large data.
  'packages/cache-manager/test/bulk.test.ts',
  'packages/cache-manager/test/failover.test.ts',
  'packages/core/src/wire/resp/decoder.fuzz.test.ts',
  'packages/core/src/wire/resp/decoder.linear.test.ts',
  'packages/core/test/model/guard-model.test.ts',
  'packages/core/test/model/model.test.ts',
  'packages/node-redis/test/replies.test.ts',
  'packages/proxy/test/differential.test.ts',
  'packages/valkey-glide/test/differential.test.ts',

  // The test kit's own fault injection, which most other files exercise anyway.
  'packages/testing/src/cluster/cluster.test.ts',
  'packages/testing/src/cluster/network.test.ts',
];
