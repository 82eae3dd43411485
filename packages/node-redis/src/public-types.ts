// The types of both entry points.

export type { SentinelClient, SentinelCommands, SentinelMethods } from './sentinel/create-sentinel.ts';
export type { SentinelFailoverOptions } from './sentinel/failover-options.ts';
export type {
  FollowingOptions,
  ReconnectStrategy,
  SocketOptions,
  SwitchmasterClientOptions,
} from './options.ts';
