// `@switchmaster/core/adapter`: building blocks for authors of client adapters.

export { classifyServerError, type Refusal } from '../commands/server-errors.ts';
export { restoreError } from '../engine/protocol/error-reply.ts';
export { nodeConnectionOptions } from './node-options.ts';
export { renameOptionsInError } from '../errors.ts';
export {
  parseDurable,
  parseReadReplicas,
  parseRole,
  withClientDefaults,
  type Durability,
  type ParsedDurable,
} from '../options/client.ts';
export { registerDeferredWriter, type DeferredWriter } from '../resolver/event-loop-lag.ts';
export {
  clientCredentials,
  providerCredentials,
  type ClientCredentialsInput,
  type CredentialOptionNames,
} from '../wire/client-credentials.ts';
export { DirectWriter } from '../wire/direct-writer.ts';
export { pushChunk } from '../wire/push-chunk.ts';
export { MessageCounter } from '../wire/resp/message-counter.ts';
export { isBlockingCommand, isRead, isWrite, withRemainingTimeout } from './commands.ts';
export { DurableWrites, type DurableClient, type WaitBatch } from './durable-writes.ts';
export {
  FollowingConnection,
  type ConnectionOwner,
  type FollowingConnectionOptions,
} from './following-connection.ts';
export { HoldableSocketWriter } from './holdable-socket-writer.ts';
export { InFlightLimiter } from './in-flight-limiter.ts';
export { ResolverLease, type LeaseOptions } from './lease.ts';
export { ReadRouter, RecentWrites } from './read-router.ts';
export { cursorPosition } from './scan-cursors.ts';
