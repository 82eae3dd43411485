// `@switchmaster/core/internal/cli`: for the CLI only. It may change in any release.

export { createServers, type ServerConnection, type Servers } from '../adapter/servers.ts';
export type { ServerKind } from '../address.ts';
export { splitInline } from '../engine/protocol/inline.ts';
export { minDownAfterMs } from '../guard/blockers.ts';
export { decodeRaisedDownAfter } from '../guard/down-after-override.ts';
export { decodePause, encodePause } from '../guard/pause.ts';
export { parseMonitoredMaster, type MonitoredMaster } from '../guard/queries.ts';
export { bytesAhead, countKeys, lossOnResync, mayReplaceMaster } from '../guard/restarted-master.ts';
export { settingsFromEnv } from '../options/environment.ts';
export { checkVariables } from '../options/refusals/check-variables.ts';
export { foreignVariablesIn } from '../options/refusals/foreign-variables.ts';
export { unknownVariablesIn } from '../options/refusals/unknown-variables.ts';
export { databaseIn, splitUrls, urlParts, type UrlParts } from '../options/url-parts.ts';
export { formatDeploymentUrl, parseDeploymentUrl } from '../options/url.ts';
export { envVarNamesFor, type DeploymentEnvironment, type ServerEnvironment } from '../options/variables.ts';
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
} from '../replica-selection.ts';
export { parseRole as parseNodeRole } from '../topology/replies/node-role.ts';
export { encodeCommand } from '../wire/resp/encoder.ts';
export { infoFields, parseNumber, toAddress } from '../wire/resp/fields.ts';
export { ReplyError, asMap, type Reply } from '../wire/resp/reply.ts';
