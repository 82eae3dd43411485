export type { ClientOptionName, ClientOptions } from './client-options.ts';
export { ofIoredis, type IoredisLike } from './clients/ioredis.ts';
export { ofNodeRedis, type NodeRedisLike } from './clients/node-redis.ts';
export { ofGlide, type GlideLibrary, type GlideLike } from './clients/valkey-glide.ts';
export { ofAddress } from './clients/resp.ts';
export {
  runDifferential,
  type DifferentialFailure,
  type DifferentialOptions,
  type DifferentialResult,
} from './run.ts';
export { formatReport } from './report.ts';
export { differentialSuite, type DifferentialSuiteOptions } from './suite.ts';
export type {
  DifferentialClient,
  DifferentialDeployment,
  DifferentialFault,
  DifferentialHarness,
  DifferentialSide,
} from './types.ts';
