import { Inject, Injectable } from '@nestjs/common';
import { ModuleRef } from '@nestjs/core';
import { HealthIndicatorService, type HealthIndicatorResult } from '@nestjs/terminus';
import type { Resolver, TopologySnapshot } from '@switchmaster/core';
import { withTimeout } from '../timeout.ts';
import { unknownConnectionMessage } from '../options.ts';
import { getRedisToken, getResolverToken, type RedisReference } from '../tokens.ts';
import { evaluateHealth, type Health } from './health.ts';

export interface PingCheckOptions extends RedisReference {
  /** How long the ping, and so the check, may take, in milliseconds. Default: 1000. */
  readonly timeoutMs?: number | undefined;
  /** The status for Terminus 11, which has no `degraded`. Default: `'up'`, with a `message` that gives the reason. */
  readonly degradedAs?: 'up' | 'down' | undefined;
}

interface CheckResult {
  readonly state: Health['state'];
  readonly data: Record<string, unknown>;
}

interface Pingable {
  ping(): Promise<unknown>;
}

/**
 * Tells Terminus how a connection is: `up`, `degraded` while it works but not as it should (a failover is under way, a
 * majority of the sentinels is out of sight, what is known of the topology may be stale) or `down`.
 *
 * For readiness. A liveness probe that asks it has every process restarted at each failover.
 *
 * @example
 * @Get('ready')
 * ready() {
 *   return this.health.check([() => this.redis.pingCheck('redis')]);
 * }
 */
export class SwitchmasterHealthIndicator {
  readonly #service: HealthIndicatorService;
  readonly #moduleRef: ModuleRef;

  constructor(service: HealthIndicatorService, moduleRef: ModuleRef) {
    this.#service = service;
    this.#moduleRef = moduleRef;
  }

  /** Pings through the injected client. Never rejects, and never takes longer than `timeoutMs`. */
  async pingCheck<const Key extends string>(
    key: Key,
    options: PingCheckOptions = {},
  ): Promise<HealthIndicatorResult<Key>> {
    const { state, data } = await this.#evaluate(options);
    const session = this.#service.check(key);
    if (state === 'up') return session.up(data);
    if (state === 'down') return session.down(data);
    // Terminus 11 has no `degraded`.
    if (typeof session.degraded === 'function') return session.degraded(data);
    const flagged = { ...data, degraded: true };
    return options.degradedAs === 'down' ? session.down(flagged) : session.up(flagged);
  }

  async #evaluate(options: PingCheckOptions): Promise<CheckResult> {
    try {
      const resolver = this.#resolver(options);
      const client = this.#client(options);
      const failure = client
        ? await ping(client, options.timeoutMs ?? 1000)
        : unverifiedError(resolver.topology);
      return evaluateHealth(resolver.topology, failure, await whyNoMaster(resolver));
    } catch (error) {
      return { state: 'down', data: { message: asError(error).message } };
    }
  }

  #resolver({ connectionName }: PingCheckOptions): Resolver {
    try {
      return this.#moduleRef.get<Resolver>(getResolverToken(connectionName), inAnyModule);
    } catch (cause) {
      throw new Error(unknownConnectionMessage(connectionName), { cause });
    }
  }

  /** A connection may have no client, and a client of the user's own may have no `ping()`. */
  #client(options: PingCheckOptions): Pingable | undefined {
    try {
      const client = this.#moduleRef.get<Partial<Pingable> | undefined>(getRedisToken(options), inAnyModule);
      return typeof client?.ping === 'function' ? (client as Pingable) : undefined;
    } catch (cause) {
      const { client, connectionName } = options;
      if (client === undefined) return undefined;
      const of = connectionName === undefined ? '' : `, '${connectionName}'`;
      const hint = `import SwitchmasterModule.forFeature({ ${client}: ioredis() }${of})`;
      throw new Error(`there is no client '${client}': ${hint}`, { cause });
    }
  }
}

Injectable()(SwitchmasterHealthIndicator);
Inject(HealthIndicatorService)(SwitchmasterHealthIndicator, undefined, 0);
Inject(ModuleRef)(SwitchmasterHealthIndicator, undefined, 1);

/** The injected client, fakes included, of any module. */
const inAnyModule = { strict: false };

async function ping(client: Pingable, timeoutMs: number): Promise<Error | undefined> {
  try {
    const timeoutError = (): Error => new Error(`no answer to PING after ${timeoutMs} ms`);
    await withTimeout(Promise.resolve(client.ping()), timeoutMs, timeoutError);
    return undefined;
  } catch (error) {
    return asError(error);
  }
}

/** Without a ping, the resolver's last answer counts: it asked the master for its role a moment ago. */
function unverifiedError({ verified }: TopologySnapshot): Error | undefined {
  return verified ? undefined : new Error('no answer to ROLE');
}

/** The reason: the name, a password or the network. The resolver gives it when a wait for the master ends. */
async function whyNoMaster(resolver: Resolver): Promise<string | undefined> {
  if (resolver.topology.phase !== 'discovering') return undefined;
  return resolver.master({ signal: AbortSignal.timeout(1) }).then(
    () => undefined,
    (error: unknown) => asError(error).message,
  );
}

function asError(error: unknown): Error {
  return error instanceof Error ? error : new Error(String(error));
}
