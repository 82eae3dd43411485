import {
  sameZone,
  SwitchmasterError,
  type Credentials,
  type DurableWriteOptions,
  type NodeAddress,
  type ReadReplicasOptions,
} from '@switchmaster/core';
import {
  parseDurable,
  parseReadReplicas,
  RecentWrites,
  validate,
  type AdapterStreamOptions,
} from '@switchmaster/core/internal';
import * as glide from '@valkey/valkey-glide';
import type { GlideClientConfiguration } from '@valkey/valkey-glide';

/** Outlasts a planned failover whose new master waits up to 15 s for a replica (`min-replicas-to-write`). */
const defaultMasterTimeoutMs = 20_000;

const addressOptions = ['addresses', 'addressResolver', 'nodeDiscoveryMode', 'readOnly'] as const;

/** GLIDE's own options, without those that say where to connect. */
export type GlideOptions = Omit<GlideClientConfiguration, (typeof addressOptions)[number]> & {
  /**
   * Resends a write that was in flight when its connection was lost. It then runs at least once, so `INCR` may count twice.
   * A batch is never resent.
   * Default: `false`, at most once.
   */
  readonly repeat?: boolean | undefined;
  /** How long a command waits while there is no master, in milliseconds. Default: 20000. */
  readonly masterTimeoutMs?: number | undefined;
  /** Acknowledges a write only when replicas have confirmed it. Otherwise it is rejected with the code `IN_DOUBT`. */
  readonly durable?: boolean | DurableWriteOptions | undefined;
  /**
   * Reads from a replica, except shortly after the client's own writes. With `readFrom`, reads go to a replica even
   * then.
   */
  readonly readReplicas?: boolean | ReadReplicasOptions | undefined;
};

/** Commands without keys that GLIDE's `readFrom` sends to a replica. */
const replicaCommands = ['role', 'time', 'lastsave'];

/** GLIDE's timers would also count the wait for a master, so they are turned off. */
const unlimited = 2 ** 31 - 1;

/** @throws SwitchmasterError `INVALID_OPTION`. */
export function streamOptionsOf(options: GlideOptions): AdapterStreamOptions & {
  readonly masterTimeoutMs: number;
  readonly durable: ReturnType<typeof parseDurable> | undefined;
} {
  const given = addressOptions.find((name) => name in options);
  if (given !== undefined) {
    const message = `The resolver decides where to connect, so leave out \`${given}\`. To rewrite addresses, use its \`mapAddress\`.`;
    throw new SwitchmasterError('INVALID_OPTION', message);
  }
  const { durable, readReplicas, readFrom = 'primary', clientAz } = options;
  return {
    reconnect: true,
    // GLIDE allows 500 ms.
    blockingGraceMs: 400,
    inFlight: validate.flag(options.repeat, 'repeat', false) ? 'resend' : 'reject',
    masterTimeoutMs: validate.duration(options.masterTimeoutMs, 'masterTimeoutMs', defaultMasterTimeoutMs),
    durable: durable ? parseDurable(durable, 'master') : undefined,
    ...(readFrom !== 'primary' && { readReplicas: true, replicaCommands }),
    // Without `readReplicas`, a read goes to the master only while a write is in flight.
    ...(readFrom !== 'primary' && !readReplicas && { recentWrites: new RecentWrites(0) }),
    ...(readReplicas && { readReplicas: { afterWriteMs: parseReadReplicas(readReplicas, 'master') } }),
    prefer: readFrom.startsWith('AZ') && clientAz ? sameZone(clientAz) : undefined,
    // With IAM, GLIDE sends its own tokens as the password, so the listener cannot require a secret and must not share
    // the resolver's credentials.
    shareCredentials: !usesIam(options),
  };
}

/** Whether reads get their own client. With `readReplicas`, no command may overtake another, and a cache tracks one connection. */
export function hasReplicaRoute({
  readFrom = 'primary',
  readReplicas,
  clientSideCache,
}: GlideOptions): boolean {
  return readFrom !== 'primary' && !readReplicas && !clientSideCache;
}

/** The configuration with which GLIDE connects to the private listener. */
export function glideConfigOf(
  options: GlideOptions,
  listener: { port: number; secret: string },
  database: number | undefined,
  master: NodeAddress,
): GlideClientConfiguration {
  const { tlsAdvancedConfiguration: _, ...advanced } = options.advancedConfiguration ?? {};
  const databaseId = options.databaseId ?? database;
  return {
    ...options,
    ...(databaseId !== undefined && { databaseId }),
    ...(!usesIam(options) && { credentials: { username: 'default', password: listener.secret } }),
    ...addressesOf(listener.port, master),
    useTLS: false,
    readFrom: 'primary',
    lazyConnect: false,
    requestTimeout: unlimited,
    inflightRequestsLimit: unlimited,
    advancedConfiguration: { ...advanced, connectionTimeout: unlimited },
  };
}

/** GLIDE's spans name the configured address. With tracing, that is the master's, which is then mapped to the listener. */
function addressesOf(
  port: number,
  master: NodeAddress,
): Pick<GlideClientConfiguration, 'addresses' | 'addressResolver'> {
  const host = '127.0.0.1';
  const isTraced = 'registerAddressResolver' in glide && glide.OpenTelemetry.isInitialized();
  if (!isTraced) return { addresses: [{ host, port }] };
  return { addresses: [{ host: master.host, port: master.port }], addressResolver: () => [host, port] };
}

export function credentialsOf({ credentials }: GlideOptions): Credentials | undefined {
  return credentials && 'password' in credentials ? credentials : undefined;
}

export function usesIam({ credentials }: GlideOptions): boolean {
  return credentials !== undefined && 'iamConfig' in credentials;
}
