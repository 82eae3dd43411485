export {
  addressKey,
  formatAddress,
  parseAddress,
  sameAddress,
  type NodeAddress,
  type ServerKind,
} from './address.ts';
export { createClientFactory } from './factory/client-factory.ts';
export type {
  CallFailure as CallTrouble,
  ClientFactory,
  ClientFactoryOptions,
  RunOptions,
} from './factory/types.ts';
export type { Credentials, CredentialsProvider } from './wire/credentials.ts';
export {
  isSwitchmasterError,
  renameOptionsInError as reworded,
  SwitchmasterError,
  type SwitchmasterErrorCode,
} from './errors.ts';
export type {
  DiagnosticMessages,
  HoldEvent,
  LossEvent,
  MinorityEvent,
  ReleaseEvent,
  ResolverEvents,
  RestrictedEvent,
  ResumeEvent,
  SentinelEvent,
  StaleMasterEvent,
  SwitchEvent,
} from './topology/events.ts';
export {
  FollowingConnection,
  type ConnectionOwner,
  type FollowingConnectionOptions,
} from './adapter/following-connection.ts';
export { minDownAfterMs as leastDownAfterMs } from './guard/blockers.ts';
export type { GuardOptions } from './guard/types.ts';
export { decodeRaisedDownAfter as patienceIn } from './guard/down-after-override.ts';
export { decodePause as pauseIn, encodePause as withPause, type SentinelPause } from './guard/pause.ts';
export {
  parseMonitoredMaster as watchedMaster,
  type MonitoredMaster as WatchedMaster,
} from './guard/queries.ts';
export type { GuardEvent, GuardReason } from './topology/guard-event.ts';
export type {
  Follower,
  HoldReason,
  MoveReason,
  ReleaseReason,
  HeldCommands as Waiting,
} from './topology/follower.ts';
export {
  leastLag,
  sameZone,
  weighted,
  type ReplicaSelector as Preference,
  type ReadableReplica,
} from './nodes/replica-selector.ts';
export { ResolverLease, type LeaseOptions } from './adapter/lease.ts';
export {
  type DeploymentEnvironment,
  type EnvironmentKey,
  optionsFromEnv,
  type ServerEnvironment,
  settingsFromEnv,
  envVarNamesFor as variablesFor,
} from './options/environment.ts';
export {
  parseDurable as checkDurable,
  parseReadReplicas as checkReads,
  parseRole as connectRole,
  type Durability,
  type DurableOptions,
  type ReadReplicasOptions as ReadsOptions,
} from './options/client.ts';
export {
  type DurableClient,
  DurableWrites,
  type WaitBatch as WritingTurn,
} from './adapter/durable-writes.ts';
export { isRead, isWrite } from './adapter/commands.ts';
export { RecentWrites as OwnWrites, ReadRouter as ReadRoute } from './adapter/read-router.ts';
export { InFlightLimiter as Outlet } from './adapter/in-flight-limiter.ts';
export { isBlockingCommand as waitsByIntent } from './adapter/commands.ts';
export { withRemainingTimeout as stillWaiting } from './adapter/commands.ts';
export { cursorPosition, ScanCursors } from './adapter/scan-cursors.ts';
export { HoldableSocketWriter as PacedWrites } from './adapter/holdable-socket-writer.ts';
export type {
  Deployment,
  WithNodesOrUrl as Elsewhere,
  ResolverOptions,
  NodesOrUrl as Whereabouts,
  ConnectionTimeouts as ConnectionTimings,
  SentinelAddress,
  SentinelSetOptions,
} from './options/types.ts';
export type { FailoverMessage } from './resolver/failover-trace.ts';
export { applyDueHolds as holdWhatIsDue } from './resolver/due-holds.ts';
export {
  registerDeferredWriter as joinLateWriters,
  type DeferredWriter as LateWriter,
} from './resolver/event-loop-lag.ts';
export type { NodeConnectionOptions as NodeAccess, ServerOptions } from './options/server.ts';
export {
  createResolver,
  isResolver,
  type ConnectOptions,
  type MasterOptions,
  type Resolver,
} from './resolver/resolver.ts';
export { DirectWriter } from './wire/direct-writer.ts';
export { pushChunk as deliver } from './wire/read-buffer.ts';
export { MessageCounter } from './wire/resp/message-counter.ts';
export { ReplyError, type Reply } from './wire/resp/reply.ts';
export { createSentinelSet } from './resolver/topology-source.ts';
export { isSentinelSet, type SentinelSet } from './sentinels/types.ts';
export { createServers, type ServerConnection, type Servers } from './adapter/servers.ts';
export type { Replica } from './topology/sentinel-messages.ts';
export type { FailoverPhases } from './topology/topology.ts';
export type { Phase, SentinelStatus, TopologySnapshot } from './topology/snapshot.ts';
export { addressOf } from './wire/socket-address.ts';
/** How all packages check their options and word their refusals. No password gets into one. */
export * as check from './validate.ts';
/** Readers of settings that come as texts: from variables, flags or a config file. Their errors begin with `name`. */
export * as setting from './options/settings.ts';
