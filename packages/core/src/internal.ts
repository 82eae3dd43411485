// `@switchmaster/core/internal`: for the other switchmaster packages only. It may change in any release.

export { clientLeases } from './adapter/client-leases.ts';
export { isConnectedBrand } from './adapter/is-connected.ts';
export { checkMisplacedOptions, resolverNamesIn } from './adapter/misplaced-options.ts';
export { logRestrictions, needsHook, preloadSettings } from './adapter/preload.ts';
export { hasPlainNodes, unappliedServerOptions, valuesInEffect } from './adapter/values-in-effect.ts';
export { addressBrand, nextId, resolverBrand, resolverOrigins } from './cross-copy.ts';
export { debug } from './debug.ts';
export { minDownAfterMs } from './guard/blockers.ts';
export { decodeRaisedDownAfter } from './guard/down-after-override.ts';
export { decodePause, encodePause, type SentinelPause } from './guard/pause.ts';
export { parseMonitoredMaster, type MonitoredMaster } from './guard/queries.ts';
export { countKeys, lossOnResync, mayReplaceMaster } from './guard/restarted-master.ts';
export {
  clientFactoryNames,
  clientHints,
  likelyLibrary,
  type ClientLibrary,
} from './options/client-hints.ts';
export { checkVariables } from './options/check-variables.ts';
export { defaultCommandTimeoutMs } from './options/deployment.ts';
export { settingsFromEnv } from './options/environment.ts';
export {
  failoverOptionNames,
  hookOptionNames,
  pickFailoverOptions,
  pickHookOptions,
  type FailoverOptions,
} from './options/failover.ts';
export { clientOptionNames, replacementFor } from './options/hints.ts';
export { checkDeploymentKeys, checkFirstArgument, resolverNames } from './options/names.ts';
export { splitUrls, urlParts, type UrlParts } from './options/url-parts.ts';
export { formatDeploymentUrl, parseDeploymentUrl } from './options/url.ts';
export {
  envVarNamesFor,
  type DeploymentEnvironment,
  type EnvironmentKey,
  type ServerEnvironment,
} from './options/variables.ts';
export { warnIgnored, warnIgnoredOnce } from './options/warnings.ts';
export { warn, type WarningCode } from './process-warning.ts';
/** Parsers for settings that arrive as strings, from environment variables, flags or a config file. */
export * as parseSetting from './options/settings.ts';
/** Option validators. Their error messages never contain a password. */
export * as validate from './validate.ts';
export {
  compareReplicas,
  maxPingAgeMs,
  parseMasterView,
  parseReplicaView,
  replicaExclusion,
  selectReplica,
  type ReplicaExclusion,
  type ReplicaRank,
  type SentinelMasterView,
  type SentinelReplicaView,
} from './replica-selection.ts';
export { BlockingOrder, type BlockingTimer } from './commands/blocking-order.ts';
export {
  abortedTransactionMs,
  blockedMs,
  impliesNoEffect,
  inDoubtError,
  maxResends,
} from './commands/resend-policy.ts';
export { isHarmlessToResend } from './commands/harmless-resends.ts';
export { isServerControl } from './commands/server-controls.ts';
export { commandInfo } from './commands/table.ts';
export { isPromotionExpected } from './event-loop/event-loop-lag.ts';
export { encodeCommand } from './wire/resp/encoder.ts';
export { MessageCounter } from './wire/resp/message-counter.ts';
export { parseLocation } from './options/addresses.ts';
export { defaultInternals, internalsOf } from './resolver/internals.ts';
export { remainingPublishDelayMs } from './stream/facts.ts';
export { warnOfWait } from './stream/wait-warning.ts';
