import { after } from '../clock.ts';
import { withClientDefaults } from '../options/client.ts';
import { parseResolverOptions, type ParsedResolverOptions } from '../options/deployment.ts';
import type { Deployment } from '../options/types.ts';
import { isResolver, resolverFromParsed, type Resolver } from '../resolver/resolver.ts';
import type { ServerOptions } from '../options/server.ts';

/** Options of {@link ResolverLease}. */
export interface LeaseOptions {
  /**
   * How long the lease keeps a resolver that it has made after the last user has gone, in milliseconds. More than 0 is for
   * clients that release it before they connect again. Default 0.
   */
  readonly graceMs?: number | undefined;
  /** The client's own credentials and TLS options. They fill the gaps in the deployment's option `node`. */
  readonly node?: ServerOptions | undefined;
}

/**
 * A resolver and its users, for adapters that take a resolver or the options of one. One that is made from options connects
 * when the first user comes, is closed when the last one has gone, and is made anew for the next. One that was handed in is
 * left as it is.
 *
 * @example
 * const lease = new ResolverLease(resolverOrOptions);
 * const resolver = lease.acquire(connection);
 * connection.once('close', () => lease.release(connection));
 */
export class ResolverLease {
  /** The master's name in the sentinels' configuration. */
  readonly name: string;
  /** The database that the URL of the deployment names. */
  readonly database: number | undefined;
  /** `undefined` for a resolver that was handed in: it is never closed here, so its users need not be known. */
  readonly #options: ParsedResolverOptions | undefined;
  readonly #users = new Set<object>();
  readonly #graceMs: number;
  #resolver: Resolver | undefined;
  #cancelClose: (() => void) | undefined;

  /** @throws SwitchmasterError `INVALID_OPTION`, at once. */
  constructor(source: Resolver | Deployment, { graceMs = 0, node }: LeaseOptions = {}) {
    if (isResolver(source)) this.#resolver = source;
    else this.#options = parseResolverOptions(withClientDefaults(source, node));
    const { name, database } = this.#options ?? (source as Resolver);
    this.name = name;
    this.database = database;
    this.#graceMs = graceMs;
  }

  /** The resolver that is in use, or was last. `undefined` before the first use. */
  get current(): Resolver | undefined {
    return this.#resolver;
  }

  /** The resolver that is in use, or was last. If there was none, it is made now, and closed again unless a user comes. */
  get resolver(): Resolver {
    const known = this.#resolver;
    const resolver = this.#open();
    if (!known && this.#graceMs > 0) this.#closeLater();
    return resolver;
  }

  /** The same user may come twice; it is one user. */
  acquire(user: object): Resolver {
    this.#cancelClose?.();
    if (this.#options) this.#users.add(user);
    if (this.#options && this.#resolver?.topology.phase === 'closed') this.#resolver = undefined;
    return this.#open();
  }

  /** It may never have acquired anything: then a resolver without any user is closed. */
  release(user: object): void {
    this.#users.delete(user);
    if (this.#options && this.#users.size === 0) this.#closeLater();
  }

  #open(): Resolver {
    return (this.#resolver ??= resolverFromParsed(this.#options as ParsedResolverOptions));
  }

  /** The last user is gone, and nobody is left to handle an error. */
  #closeLater(): void {
    const close = (): void => void this.#resolver?.close().catch(() => {});
    this.#cancelClose?.();
    if (this.#graceMs === 0) close();
    else this.#cancelClose = after(this.#graceMs, close);
  }
}
