import { after } from '../clock.ts';
import { withClientDefaults } from '../options/client.ts';
import { parseResolverOptions, type ParsedResolverOptions } from '../options/deployment.ts';
import type { Deployment } from '../options/types.ts';
import { isResolver } from '../resolver/internals.ts';
import { resolverFromParsed, type Resolver } from '../resolver/resolver.ts';
import type { ServerOptions } from '../options/server.ts';

/** Options of {@link ResolverLease}. */
export interface LeaseOptions {
  /**
   * How long a resolver that the lease created stays open after its last user has released it, in milliseconds. Set it
   * for clients that release the resolver before they reconnect. Default: 0.
   */
  readonly graceMs?: number | undefined;
  /** The client's own credentials and TLS options. They apply where the deployment's `node` option has none. */
  readonly node?: ServerOptions | undefined;
}

/**
 * Manages the resolver of an adapter that accepts either a resolver or options for one. A resolver created from options
 * is opened for the first user, closed after the last, and created again for the next. A resolver that was passed in is
 * never closed.
 *
 * @example
 * const lease = new ResolverLease(resolverOrOptions);
 * const resolver = lease.acquire(connection);
 * connection.once('close', () => lease.release(connection));
 */
export class ResolverLease {
  /** The master's name, as in `sentinel monitor`. */
  readonly name: string;
  /** The database number from the URL. */
  readonly database: number | undefined;
  /** `undefined` if a resolver was passed in. Its users are not tracked then. */
  readonly #options: ParsedResolverOptions | undefined;
  readonly #users = new Set<object>();
  readonly #graceMs: number;
  #resolver: Resolver | undefined;
  #cancelClose: (() => void) | undefined;

  /** @throws SwitchmasterError `INVALID_OPTION`. */
  constructor(source: Resolver | Deployment, { graceMs = 0, node }: LeaseOptions = {}) {
    if (isResolver(source)) this.#resolver = source;
    else this.#options = parseResolverOptions(withClientDefaults(source, node));
    const { name, database } = this.#options ?? (source as Resolver);
    this.name = name;
    this.database = database;
    this.#graceMs = graceMs;
  }

  /** The current or most recent resolver. `undefined` before the first use. */
  get current(): Resolver | undefined {
    return this.#resolver;
  }

  /**
   * Like {@link current}, but creates the first resolver if necessary. That one is closed after `graceMs` unless it is
   * acquired.
   */
  get resolver(): Resolver {
    const existing = this.#resolver;
    const resolver = this.#open();
    if (!existing && this.#graceMs > 0) this.#closeLater();
    return resolver;
  }

  /** Registers `user` and returns an open resolver. Acquiring twice with the same `user` counts once. */
  acquire(user: object): Resolver {
    this.#cancelClose?.();
    if (this.#options) this.#users.add(user);
    if (this.#options && this.#resolver?.topology.phase === 'closed') this.#resolver = undefined;
    return this.#open();
  }

  /** Removes `user`, if it was registered, and closes a resolver that has no users. */
  release(user: object): void {
    this.#users.delete(user);
    if (this.#options && this.#users.size === 0) this.#closeLater();
  }

  #open(): Resolver {
    return (this.#resolver ??= resolverFromParsed(this.#options as ParsedResolverOptions));
  }

  /** Errors are ignored, because no user is left to handle them. */
  #closeLater(): void {
    const close = (): void => void this.#resolver?.close().catch(() => {});
    this.#cancelClose?.();
    if (this.#graceMs === 0) close();
    else this.#cancelClose = after(this.#graceMs, close);
  }
}
