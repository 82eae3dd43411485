import type { FailoverPhases, Resolver, ResolverOptions } from '@switchmaster/core';
import { ResolverLease } from '@switchmaster/core/adapter';
import { Entrance } from './listen/entrance.ts';
import { listenAt, placeOf } from './listen/listen.ts';
import { checkProxyOptions, type Place, type ProxyOptions } from './options.ts';
import type { Door } from './relay/door.ts';
import { noFigures, type Figures } from './relay/figures.ts';
import { Turnstile } from './relay/turnstile.ts';
import { Scripts } from './session/scripts.ts';
import { renderMetrics } from './status/metrics.ts';
import { openStatus, type Status } from './status/server.ts';

export interface CloseOptions {
  /** How long clients may take for the answers that they wait for, in milliseconds. Default 10000. */
  readonly graceMs?: number | undefined;
}

/** A proxy that listens. */
export interface Proxy extends AsyncDisposable {
  readonly resolver: Resolver;
  /** The address that leads to the master. */
  readonly address: Place;
  /** The address that leads to replicas. */
  readonly replicas: Place | undefined;
  /** The address of health checks and metrics. */
  readonly status: Place | undefined;
  /** Current figures about the clients. */
  readonly figures: Readonly<Figures>;
  /** Accepts no more clients, and closes each one as soon as it has its answers. */
  close(options?: CloseOptions): Promise<void>;
}

/**
 * Listens at one address that always leads to the master, for clients that know nothing of Sentinel. They keep their
 * connections through a planned failover.
 *
 * `source` is a resolver, or the options of a resolver that the proxy makes and closes.
 *
 * @throws SwitchmasterError `INVALID_OPTION`, and the error of the system where it cannot listen.
 *
 * @example
 * const proxy = await createProxy({ name: 'mymaster', sentinels: ['s1:26379'] }, { listen: 6379 });
 * await proxy.close();
 */
export async function createProxy(source: Resolver | ResolverOptions, options: ProxyOptions): Promise<Proxy> {
  const { listen, replicas, status, ...checked } = checkProxyOptions(options);
  const lease = new ResolverLease(source);
  const user = {};
  const resolver = lease.acquire(user);
  const figures = noFigures();
  const scripts = new Scripts();
  let wasPlanned = false;
  const unlisten = resolver.on('switch', ({ phases }) => (wasPlanned = isPlanned(phases)));
  const common = { ...checked, resolver, scripts, figures, wasPlanned: () => wasPlanned };
  const enter = (role: Door['role']): Entrance =>
    new Entrance({ ...common, role, turnstile: new Turnstile() }, checked);
  const entrances = { master: enter('master'), replicas: replicas && enter('replica') };
  let isClosing = false;
  let served: Status | undefined;
  const obstacle = (): string | undefined => (isClosing ? 'closing' : whyNoMaster(resolver));
  const metrics = (): string => renderMetrics(figures, resolver.topology);
  const close = async ({ graceMs = 10_000 }: CloseOptions = {}): Promise<void> => {
    isClosing = true;
    await Promise.all([entrances.master.close(graceMs), entrances.replicas?.close(graceMs)]);
    served?.close();
    unlisten();
    lease.release(user);
  };
  try {
    await listenAt(entrances.master.server, listen);
    if (replicas && entrances.replicas) await listenAt(entrances.replicas.server, replicas);
    served = status && (await openStatus(status, { obstacle, metrics }));
  } catch (error) {
    await close({ graceMs: 0 });
    throw error;
  }
  return {
    resolver,
    address: placeOf(entrances.master.server),
    replicas: entrances.replicas && placeOf(entrances.replicas.server),
    status: served?.place,
    figures,
    close,
    [Symbol.asyncDispose]: close,
  };
}

function whyNoMaster({ name, topology }: Resolver): string | undefined {
  const { master, verified, phase } = topology;
  return master && verified ? undefined : `no master of '${name}' is known: ${phase}`;
}

/** A hold begins 10 ms before the promotion, or earlier. */
const leastHoldMs = 5;

/**
 * Whether the new master has every write: the old master was up, and traffic was held before the promotion. A
 * process that stood still hears of the hold and of the promotion at once, and has written in between.
 */
function isPlanned({ downAt, heldAt, promotedAt }: FailoverPhases): boolean {
  return (
    downAt === undefined &&
    heldAt !== undefined &&
    promotedAt !== undefined &&
    promotedAt - heldAt >= leastHoldMs
  );
}
