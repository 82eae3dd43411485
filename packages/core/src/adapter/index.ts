// `@switchmaster/core/adapter`: building blocks for authors of client adapters.

export { withRemainingTimeout } from '../commands/blocking-timeout.ts';
export { classifyServerError, type Refusal } from '../commands/server-errors.ts';
export { restoreError } from '../engine/protocol/error-reply.ts';
export { nodeConnectionOptions } from '../connection/node-options.ts';
export { renameOptionsInError } from '../errors.ts';
export {
  parseDurable,
  parseReadReplicas,
  parseRole,
  withClientDefaults,
  type ParsedDurable,
} from '../options/client.ts';
export {
  clientCredentials,
  providerCredentials,
  type ClientCredentialsInput,
  type CredentialOptionNames,
} from '../auth/client-credentials.ts';
export { pushChunk } from '../wire/push-chunk.ts';
export {
  FollowingConnection,
  type ConnectionOwner,
  type FollowingConnectionOptions,
} from '../connection/following-connection.ts';
export { ResolverLease, type LeaseOptions } from './lease.ts';
export { RecentWrites } from '../connection/recent-writes.ts';

// The declarations of a project that imports only this entry point need these types.
export type { CredentialsProvider } from '../auth/credentials.ts';
export type { ConnectRole } from '../nodes/dial-context.ts';
export type { ReplicaSelector } from '../nodes/replica-selector.ts';
export type { NodeConnectionOptions, ServerOptions } from '../options/server.ts';
export type { Deployment } from '../options/types.ts';
