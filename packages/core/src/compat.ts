// Deprecated names from earlier releases. The linter's `no-deprecated` rule prevents their use in this repository.

import * as adapter from './adapter/index.ts';
import { cursorPosition as findCursor } from './connection/scan-cursors.ts';
import type { NodeAddress } from './address.ts';
import type { SwitchmasterError } from './errors.ts';
import type { CallFailure } from './factory/types.ts';
import * as internal from './internal.ts';
import type { ReplicaSelector } from './nodes/replica-selector.ts';
import type {
  Durability as DurabilitySettings,
  DurableOptions as DurableWriteOptions,
  ReadReplicasOptions,
} from './options/client.ts';
import type { NodeConnectionOptions } from './options/server.ts';
import type { ConnectionTimeouts, NodesOrUrl, ResolverOptions, WithNodesOrUrl } from './options/types.ts';
import { applyDueHolds } from './event-loop/due-holds.ts';
import { registerDeferredWriter } from './compat/deferred-writers.ts';
import type { DeferredWriter } from './event-loop/shared-lag.ts';
import type { Resolver } from './resolver/types.ts';
import type { HeldCommands } from './topology/state/follower.ts';
import { MessageCounter as RespMessageCounter } from './wire/resp/message-counter.ts';

/* oxlint-disable typescript/no-deprecated -- The aliases refer to each other. */

/** @deprecated Use `DurableWriteOptions`, where `replicas` has an exact type. */
export interface DurableOptions extends DurableWriteOptions {
  /** A number or `'all'`. */
  // oxlint-disable-next-line typescript/no-explicit-any -- Released programs both assign `'all'` and calculate with the value.
  readonly replicas?: any;
}
/** @deprecated Use `NodesOrUrl`. */
export type Whereabouts = NodesOrUrl;
/** @deprecated Use `WithNodesOrUrl`. */
export type Elsewhere<Options extends object = ResolverOptions> = WithNodesOrUrl<Options>;
/** @deprecated Use `CallFailure`. */
export type CallTrouble = CallFailure;
/** @deprecated Use `HeldCommands`. */
export type Waiting = HeldCommands;
/** @deprecated Use `ReplicaSelector`. */
export type Preference = ReplicaSelector;
/** @deprecated Use `ReadReplicasOptions`. */
export type ReadsOptions = ReadReplicasOptions;
/** @deprecated Use `NodeConnectionOptions`. */
export type NodeAccess = NodeConnectionOptions;
/** @deprecated Use `ConnectionTimeouts`. */
export type ConnectionTimings = ConnectionTimeouts;
/** @deprecated Use `applyDueHolds`. */
export const holdWhatIsDue: typeof applyDueHolds = applyDueHolds;

/** @deprecated Use `renameOptionsInError` from `@switchmaster/core/adapter`. */
export const reworded: typeof adapter.renameOptionsInError = adapter.renameOptionsInError;
/** @deprecated Use `parseDurable` from `@switchmaster/core/adapter`. */
export function checkDurable(durable: DurableWriteOptions, role: 'master' | 'replica'): Durability {
  const { replicas, timeoutMs } = adapter.parseDurable(durable, role);
  return { replicas: internal.validate.count(replicas, 'durable.replicas', 1), timeoutMs };
}
/** @deprecated Use `parseReadReplicas` from `@switchmaster/core/adapter`. */
export const checkReads: typeof adapter.parseReadReplicas = adapter.parseReadReplicas;
/** @deprecated Use `parseRole` from `@switchmaster/core/adapter`. */
export const connectRole: typeof adapter.parseRole = adapter.parseRole;
/** @deprecated Use `pushChunk` from `@switchmaster/core/adapter`. */
export const deliver: typeof adapter.pushChunk = adapter.pushChunk;
/** @deprecated Use `withRemainingTimeout` from `@switchmaster/core/adapter`. */
export const stillWaiting: typeof adapter.withRemainingTimeout = adapter.withRemainingTimeout;
/** @deprecated Use `ResolverLease` from `@switchmaster/core/adapter`. */
export const ResolverLease: typeof adapter.ResolverLease = adapter.ResolverLease;
/** @deprecated Use `ResolverLease` from `@switchmaster/core/adapter`. */
export type ResolverLease = adapter.ResolverLease;
/** @deprecated Use `RecentWrites` from `@switchmaster/core/adapter`. */
export const OwnWrites: typeof adapter.RecentWrites = adapter.RecentWrites;
/** @deprecated Use `RecentWrites` from `@switchmaster/core/adapter`. */
export type OwnWrites = adapter.RecentWrites;
/** @deprecated Use `LeaseOptions` from `@switchmaster/core/adapter`. */
export type LeaseOptions = adapter.LeaseOptions;

/** @deprecated Not public API. Moved to `minDownAfterMs` in `@switchmaster/core/internal`. */
export const leastDownAfterMs: typeof internal.minDownAfterMs = internal.minDownAfterMs;
/** @deprecated Not public API. Moved to `decodeRaisedDownAfter` in `@switchmaster/core/internal`. */
export const patienceIn: typeof internal.decodeRaisedDownAfter = internal.decodeRaisedDownAfter;
/** @deprecated Not public API. Moved to `decodePause` in `@switchmaster/core/internal`. */
export const pauseIn: typeof internal.decodePause = internal.decodePause;
/** @deprecated Not public API. Moved to `encodePause` in `@switchmaster/core/internal`. */
export const withPause: typeof internal.encodePause = internal.encodePause;
/** @deprecated Not public API. Moved to `parseMonitoredMaster` in `@switchmaster/core/internal`. */
export const watchedMaster: typeof internal.parseMonitoredMaster = internal.parseMonitoredMaster;
/** @deprecated Not public API. Moved to `envVarNamesFor` in `@switchmaster/core/internal`. */
export const variablesFor: typeof internal.envVarNamesFor = internal.envVarNamesFor;
/** @deprecated Not public API. Moved to `settingsFromEnv` in `@switchmaster/core/internal`. */
export const settingsFromEnv: typeof internal.settingsFromEnv = internal.settingsFromEnv;
/** @deprecated Not public API. Moved to `validate` in `@switchmaster/core/internal`. */
export const check: typeof internal.validate = internal.validate;
/** @deprecated Not public API. Moved to `parseSetting` in `@switchmaster/core/internal`. */
export const setting: typeof internal.parseSetting = internal.parseSetting;
/** @deprecated Not public API. Moved to `parseSetting` in `@switchmaster/core/internal`. */
export declare namespace setting {
  // Refers to the type by its other name. The same name would be circular in the bundled declarations.
  export type ServerSettings = internal.ServerEnvironment;
}
/** @deprecated Not public API. Moved to `SentinelPause` in `@switchmaster/core/internal`. */
export type SentinelPause = internal.SentinelPause;
/** @deprecated Not public API. Moved to `MonitoredMaster` in `@switchmaster/core/internal`. */
export type WatchedMaster = internal.MonitoredMaster;
/** @deprecated Not public API. Moved to `DeploymentEnvironment` in `@switchmaster/core/internal`. */
export type DeploymentEnvironment = internal.DeploymentEnvironment;
/** @deprecated Not public API. Moved to `EnvironmentKey` in `@switchmaster/core/internal`. */
export type EnvironmentKey = internal.EnvironmentKey;
/** @deprecated Not public API. Moved to `ServerEnvironment` in `@switchmaster/core/internal`. */
export type ServerEnvironment = internal.ServerEnvironment;

/** @deprecated Use `createFailoverStream()`. */
export { isRead, isWrite, waitsByIntent } from './compat/commands.ts';
/** @deprecated Use `createFailoverStream()`. */
export { DirectWriter } from './compat/direct-writer.ts';
/** @deprecated Use `createFailoverStream()`. */
export { DurableWrites, type DurableClient, type WritingTurn } from './compat/durable-writes.ts';
/** @deprecated Use `createFailoverStream()`. */
export { Outlet } from './compat/outlet.ts';
/** @deprecated Use `createFailoverStream()`. */
export { PacedWrites } from './compat/paced-writes.ts';
/** @deprecated Use `createFailoverStream()`. */
export { ReadRoute } from './compat/read-route.ts';
/** @deprecated Use `createFailoverStream()`. */
export const joinLateWriters: typeof registerDeferredWriter = registerDeferredWriter;
/** @deprecated Use `createFailoverStream()`. */
export type LateWriter = DeferredWriter;
/** @deprecated Use `createFailoverStream()`. */
export const cursorPosition: typeof findCursor = findCursor;
/** @deprecated Use `createFailoverStream()`. */
export const MessageCounter: typeof RespMessageCounter = RespMessageCounter;
/** @deprecated Use `createFailoverStream()`. */
export type MessageCounter = RespMessageCounter;
/** @deprecated Use `ParsedDurable` from `@switchmaster/core/adapter`. */
export type Durability = DurabilitySettings;

/** @deprecated Use `ConnectionOwner` from `@switchmaster/core/adapter`. */
export interface ConnectionOwner extends Omit<adapter.ConnectionOwner, 'onWaiting' | 'reconnect'> {
  waits?(reason: SwitchmasterError): void;
  leave(to: NodeAddress | undefined): void;
}

/** @deprecated Use `FollowingConnectionOptions` from `@switchmaster/core/adapter`. */
export interface FollowingConnectionOptions extends Omit<adapter.FollowingConnectionOptions, 'failFast'> {
  readonly endsEarly?: boolean | undefined;
}

/**
 * @deprecated Use `FollowingConnection` from `@switchmaster/core/adapter`, where `endsEarly` is called `failFast`,
 * `waits()` is `onWaiting()`, and `leave()` is `reconnect()`.
 */
export class FollowingConnection extends adapter.FollowingConnection {
  constructor(resolver: Resolver, options: FollowingConnectionOptions, owner: ConnectionOwner) {
    super(
      resolver,
      { ...options, failFast: options.endsEarly },
      {
        get slowestMs() {
          return owner.slowestMs ?? 0;
        },
        get waiting() {
          return owner.waiting;
        },
        hold: () => owner.hold?.(),
        release: () => owner.release?.(),
        onWaiting: (reason) => owner.waits?.(reason),
        reconnect: (to) => owner.leave(to),
      },
    );
  }
}
