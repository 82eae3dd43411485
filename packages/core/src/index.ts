export {
  addressKey,
  formatAddress,
  parseAddress,
  sameAddress,
  type NodeAddress,
  type ServerKind,
} from './address.ts';
export { createClientFactory } from './clients/client-factory.ts';
export type {
  CallTrouble,
  ClientFactory,
  ClientFactoryOptions,
  RunOptions,
} from './clients/factory-contract.ts';
export type { Credentials, CredentialsProvider } from './wire/credentials.ts';
export { isSwitchmasterError, reworded, SwitchmasterError, type SwitchmasterErrorCode } from './errors.ts';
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
} from './judgement/events.ts';
export {
  FollowingConnection,
  type ConnectionOwner,
  type FollowingConnectionOptions,
} from './clients/following-connection.ts';
export { leastDownAfterMs } from './guard/abstention.ts';
export type { GuardOptions } from './guard/options.ts';
export { patienceIn } from './guard/patience.ts';
export { pauseIn, withPause, type SentinelPause } from './guard/pause.ts';
export { watchedMaster, type WatchedMaster } from './guard/watched-master.ts';
export type { GuardEvent, GuardReason } from './judgement/guard-event.ts';
export type { Follower, HoldReason, MoveReason, ReleaseReason, Waiting } from './judgement/follower.ts';
export { leastLag, sameZone, weighted, type Preference, type ReadableReplica } from './nodes/preference.ts';
export { ResolverLease, type LeaseOptions } from './clients/lease.ts';
export {
  type DeploymentEnvironment,
  type EnvironmentKey,
  optionsFromEnv,
  type ServerEnvironment,
  settingsFromEnv,
  variablesFor,
} from './options/environment.ts';
export {
  checkDurable,
  checkReads,
  connectRole,
  type Durability,
  type DurableOptions,
  type ReadsOptions,
} from './options/client.ts';
export { type DurableClient, DurableWrites, type WritingTurn } from './clients/durable-writes.ts';
export { isRead, isWrite } from './clients/effects.ts';
export { OwnWrites, ReadRoute } from './clients/read-route.ts';
export { Outlet } from './clients/outlet.ts';
export { waitsByIntent } from './clients/waits.ts';
export { stillWaiting } from './clients/blocking.ts';
export { cursorPosition, ScanCursors } from './clients/scan-cursors.ts';
export { PacedWrites } from './clients/paced-writes.ts';
export type {
  Deployment,
  Elsewhere,
  ResolverOptions,
  Whereabouts,
  ConnectionTimings,
  SentinelAddress,
  SentinelSetOptions,
} from './options/contract.ts';
export type { FailoverMessage } from './resolver/failover-trace.ts';
export { holdWhatIsDue } from './resolver/due-holds.ts';
export { joinLateWriters, type LateWriter } from './resolver/turns.ts';
export type { NodeAccess, ServerOptions } from './options/server.ts';
export {
  createResolver,
  isResolver,
  type ConnectOptions,
  type MasterOptions,
  type Resolver,
} from './resolver/resolver.ts';
export { DirectWriter } from './wire/direct-writer.ts';
export { deliver } from './wire/read-buffer.ts';
export { MessageCounter } from './wire/resp/message-counter.ts';
export { ReplyError, type Reply } from './wire/resp/reply.ts';
export { createSentinelSet } from './resolver/authority.ts';
export { isSentinelSet, type SentinelSet } from './sentinels/contract.ts';
export { createServers, type ServerConnection, type Servers } from './clients/servers.ts';
export type { Replica } from './judgement/sentinel-messages.ts';
export type { FailoverPhases } from './judgement/topology.ts';
export type { Phase, SentinelStatus, TopologySnapshot } from './judgement/snapshot.ts';
export { addressOf } from './wire/socket-address.ts';
/** How all packages check their options and word their refusals. No password gets into one. */
export * as check from './invalid.ts';
/** Readers of settings that come as texts: from variables, flags or a config file. Their errors begin with `name`. */
export * as setting from './options/settings.ts';
