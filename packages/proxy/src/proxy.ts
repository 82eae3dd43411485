import type { SecureContextOptions } from 'node:tls';
import { SwitchmasterError, type Deployment, type Resolver } from '@switchmaster/core';
import { ResolverLease } from '@switchmaster/core/adapter';
import { bind, boundAddress } from './bind.ts';
import { Listener } from './clients/listener.ts';
import { renderMetrics } from './health/metrics.ts';
import { startHealthServer, type HealthServer } from './health/server.ts';
import { checkSource, parseProxyOptions, parseTls, type BoundAddress, type ProxyOptions } from './options.ts';
import { createStats, type ProxyStats } from './stats.ts';

/** Options of {@link Proxy.close}. */
export interface CloseOptions {
  /** How long to wait for the replies to commands in flight, in milliseconds, up to 24 days. Default: 10000. */
  readonly graceMs?: number | undefined;
}

/** A running proxy. */
export interface Proxy extends AsyncDisposable {
  /** The resolver that the proxy follows. */
  readonly resolver: Resolver;
  /** The bound address for connections to the master. */
  readonly address: BoundAddress;
  /** The bound address for connections to replicas. */
  readonly replicas: BoundAddress | undefined;
  /** The address of the health checks and metrics. */
  readonly status: BoundAddress | undefined;
  /** Live counters and gauges. */
  readonly stats: Readonly<ProxyStats>;
  /** Stops accepting clients, and closes each one as soon as it has its replies. */
  close(options?: CloseOptions): Promise<void>;
  /**
   * Serves a renewed certificate to new clients. Connected clients are not affected, and options that are left out keep
   * their values.
   *
   * @throws SwitchmasterError `INVALID_OPTION`. The previous certificate then stays in use.
   */
  setSecureContext(options: SecureContextOptions): void;
}

/**
 * Starts a proxy that forwards connections to the current master, for clients without Sentinel support. Client
 * connections stay open through a planned failover.
 *
 * `source` is a resolver, or the options or URL for a resolver that the proxy creates and closes.
 *
 * @throws SwitchmasterError `INVALID_OPTION`, or the system's error if it cannot listen.
 *
 * @example
 * const proxy = await createProxy({ name: 'mymaster', sentinels: ['s1:26379'] }, { listen: 6379 });
 * await proxy.close();
 */
export async function createProxy(source: Resolver | Deployment, options: ProxyOptions): Promise<Proxy> {
  checkSource(source);
  const settings = parseProxyOptions(options);
  const lease = new ResolverLease(source);
  if (lease.database) {
    const message = `The proxy cannot apply the database ${lease.database} in the URL. Remove it, and select the database in each client of the proxy.`;
    throw new SwitchmasterError('INVALID_OPTION', message);
  }
  const resolver = lease.acquire(settings);
  const stats = createStats();
  const master = new Listener({ resolver, settings, stats, role: 'master' });
  const replicas = settings.replicas && new Listener({ resolver, settings, stats, role: 'replica' });
  let isClosing = false;
  let health: HealthServer | undefined;
  const notReadyReason = (): string | undefined => (isClosing ? 'closing' : noMasterReason(resolver));
  const metrics = (): string => renderMetrics(stats, resolver.topology);
  const close = async ({ graceMs = 10_000 }: CloseOptions = {}): Promise<void> => {
    isClosing = true;
    await Promise.all([master.close(graceMs), replicas?.close(graceMs)]);
    health?.close();
    lease.release(settings);
  };
  let { tls } = settings;
  const setSecureContext = (renewed: SecureContextOptions): void => {
    if (!tls)
      throw new SwitchmasterError(
        'INVALID_OPTION',
        'setSecureContext() needs a proxy with the option `tls`.',
      );
    tls = parseTls({ ...tls, ...renewed });
    for (const listener of [master, replicas]) listener?.setSecureContext(tls);
  };
  try {
    await bind(master.server, settings.listen, settings.socketMode);
    if (replicas && settings.replicas) await bind(replicas.server, settings.replicas, settings.socketMode);
    health = settings.status && (await startHealthServer(settings.status, { notReadyReason, metrics }));
  } catch (error) {
    await close({ graceMs: 0 });
    throw error;
  }
  return {
    resolver,
    address: boundAddress(master.server),
    replicas: replicas && boundAddress(replicas.server),
    status: health?.address,
    stats,
    setSecureContext,
    close,
    [Symbol.asyncDispose]: close,
  };
}

function noMasterReason({ name, topology }: Resolver): string | undefined {
  const { master, verified, phase } = topology;
  return master && verified ? undefined : `No verified master for '${name}' (phase: ${phase}).`;
}
