export type { Address } from './wire/address.ts';
export type { Protocol } from './fakes/reply.ts';
export { type RetryOnStallOptions, type StallRetry, retryOnStall } from './stalls/retry.ts';
export { type CertificateOptions, issueCertificate, selfSignedCertificate } from './certificate.ts';
export { Cluster, type IsolateOptions, type TimeoutOption } from './cluster/cluster.ts';
export type { ClusterOptions, ClusterTls } from './cluster/cluster-options.ts';
export type { Directives } from './cluster/config-file.ts';
export { eventually, until, type WaitOptions } from './eventually.ts';
export { FakeNode, type FakeNodeOptions, type ReplicaLink, startFakeNode } from './fakes/fake-node.ts';
export {
  type FakeGroup,
  type FakeOther,
  type FakeReplica,
  FakeSentinel,
  type FakeSentinelOptions,
  type InstanceFields,
  startFakeSentinel,
} from './fakes/fake-sentinel.ts';
export {
  FakeServer,
  type FakeServerOptions,
  type RawReply,
  type ReceivedCommand,
} from './fakes/fake-server.ts';
export { expectNoLeaks, type HandleCounts, snapshotHandles } from './leaks.ts';
export type { ClusterNode, ClusterSentinel, Member } from './cluster/member.ts';
export type { Addressing, ClientSide } from './cluster/network.ts';
export {
  type AfterOption,
  type Observation,
  type ObservedRole,
  Observer,
  type ObserverOptions,
  type RoleChange,
  type SentinelEvent,
} from './cluster/observer.ts';
export { connectRedis, RedisClient, type RedisClientOptions } from './wire/redis-client.ts';
export type { ProcessState } from './process/redis-process.ts';
export { type Reply, ReplyError } from './wire/resp.ts';
export type { MemberName } from './cluster/member-registry.ts';
export { serverBinary } from './process/server-binary.ts';
export { blockEventLoop, randomStall, type Stall } from './stalls/stall.ts';
export { startCluster } from './cluster/start-cluster.ts';
export {
  type ProxyMode,
  startProxy,
  TcpProxy,
  type TcpProxyOptions,
  type Throttle,
} from './wire/tcp-proxy.ts';
export {
  type LostRun,
  type ReadMany,
  type StopOptions,
  Writer,
  type WriterStats,
  type WriterOptions,
} from './writer.ts';
