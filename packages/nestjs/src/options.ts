import type { InjectionToken } from '@nestjs/common';
import {
  isSwitchmasterError,
  SwitchmasterError,
  type Deployment,
  type WithNodesOrUrl,
  type ResolverOptions,
} from '@switchmaster/core';
import { validate } from '@switchmaster/core/internal';
import { isClientDriver, type ClientDriver } from './client-driver.ts';
import type { EventSink } from './connection/events.ts';
import { defaultConnectionName } from './tokens.ts';

/**
 * What an application does until its client is connected for the first time.
 *
 * - `background`: it starts at once. Commands wait in the client.
 * - `wait`: it waits for at most `startupTimeoutMs`, then says so in the log and starts all the same. It does not start
 *   where servers that come back would not help: with a `name` that no sentinel knows by then, a refused password, or a
 *   certificate that is not accepted.
 * - `require`: as `wait`, but it never starts without Redis.
 */
export type Startup = 'background' | 'wait' | 'require';

/** Options of a connection: those of `createResolver()`, and those of Nest. */
export interface SwitchmasterOptions extends ResolverOptions {
  /**
   * The client to inject: `ioredis({ … })` of `@switchmaster/nestjs/ioredis`, `nodeRedis({ … })` of
   * `@switchmaster/nestjs/node-redis`, or `false` for a resolver alone.
   */
  readonly client: ClientDriver | false;
  /** Default: `'wait'`. */
  readonly startup?: Startup | undefined;
  /** How long `startup` waits, in milliseconds. Default: 5000. */
  readonly startupTimeoutMs?: number | undefined;
  /**
   * How long a client may take to answer its last commands when the application stops, in milliseconds. Then it is
   * destroyed. Default: 2000.
   */
  readonly shutdownTimeoutMs?: number | undefined;
  /** Whether failovers and errors go to Nest's `Logger`. Default: `true`. */
  readonly logger?: boolean | undefined;
  /**
   * Where `switchmaster.hold`, `switchmaster.switch` and the others of {@link SwitchmasterEvents} go: something with
   * `emit()`, or its injection token, such as the class `EventEmitter2` of `@nestjs/event-emitter`. Default: nowhere.
   */
  readonly events?: EventSink | InjectionToken<EventSink> | undefined;
}

/** The same without Sentinel, or with one URL: `nodes` or `url` in the place of `sentinels`. */
export type SwitchmasterConnectionOptions = SwitchmasterOptions | WithNodesOrUrl<SwitchmasterOptions>;

/** Options that Nest needs before the others are known. */
export interface SwitchmasterExtras {
  /** Default: `'default'`. */
  readonly connectionName?: string | undefined;
  /** Whether every module sees the client and the resolver without importing anything. Default: `true`. */
  readonly isGlobal?: boolean | undefined;
}

export interface ParsedOptions {
  readonly resolver: Exclude<Deployment, string>;
  readonly client: ClientDriver | false;
  readonly startup: Startup;
  readonly startupTimeoutMs: number;
  readonly shutdownTimeoutMs: number;
  readonly logger: boolean;
  readonly events: EventSink | InjectionToken<EventSink> | undefined;
}

/** `createResolver()` checks its own options. */
export function parseOptions(options: SwitchmasterConnectionOptions): ParsedOptions {
  // A factory may give a URL, and it may have a password.
  if (typeof options !== 'object' || (options as object | null) === null)
    throw validate.invalid(
      'options',
      'an object, such as { url, client: ioredis() }',
      validate.kindOf(options),
    );
  const { client, startup, startupTimeoutMs, shutdownTimeoutMs, logger, events, ...resolver } = options;
  if (client !== false) checkDriver(client, 'client', ', or false for a resolver alone');
  return {
    resolver,
    client,
    startup: validate.oneOf(startup, 'startup', ['wait', 'background', 'require']),
    startupTimeoutMs: validate.duration(startupTimeoutMs, 'startupTimeoutMs', 5000),
    shutdownTimeoutMs: validate.duration(shutdownTimeoutMs, 'shutdownTimeoutMs', 2000),
    logger: validate.flag(logger, 'logger', true),
    events,
  };
}

export function checkDriver(driver: unknown, option: string, or = ''): void {
  if (isClientDriver(driver)) return;
  const libraries =
    'ioredis() of @switchmaster/nestjs/ioredis or nodeRedis() of @switchmaster/nestjs/node-redis';
  throw validate.invalid(option, libraries + or, validate.kindOf(driver));
}

/** The clients that `forFeature()` takes. */
export function checkClients(clients: unknown): void {
  const isDriver = isClientDriver(clients);
  if (typeof clients === 'object' && clients !== null && !Array.isArray(clients) && !isDriver) return;
  const got = isDriver ? 'a client without a name' : validate.kindOf(clients);
  throw validate.invalid('clients', 'clients by name, such as { blocking: ioredis() }', got);
}

export function checkName(name: unknown, option: string): void {
  if (typeof name === 'string' && /^[^\s:]+$/.test(name)) return;
  throw validate.invalid(option, 'a name without colons and spaces', validate.show(name));
}

/** The error for a connection name that no module has registered. */
export function unknownConnectionMessage(connectionName: string = defaultConnectionName): string {
  const options = connectionName === defaultConnectionName ? '…' : `connectionName: '${connectionName}', …`;
  return `there is no connection '${connectionName}': import SwitchmasterModule.forRoot({ ${options} }) in the application's module`;
}

/** Adds the origin of the options, since an application may have many. */
export function withErrorContext<T>(where: string, attempt: () => T): T {
  try {
    return attempt();
  } catch (error) {
    if (!isSwitchmasterError(error)) throw error;
    throw new SwitchmasterError(error.code, `${where}: ${error.message}`, { cause: error });
  }
}
