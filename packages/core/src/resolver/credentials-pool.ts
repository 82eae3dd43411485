import { ClientCredentials, originOf } from '../auth/client-credentials.ts';
import {
  DynamicCredentials,
  sameCredentials,
  type Credentials,
  type CredentialsSource,
  type StaticCredentials,
} from '../auth/credentials.ts';
import type { ParsedServerOptions } from '../wire/dial.ts';
import { Identity } from '../auth/provider-credentials.ts';

interface Member {
  readonly credentials: StaticCredentials | ClientCredentials;
}

/**
 * The credentials for connections that several resolvers share. The resolvers started with equal credentials, but
 * their clients may rotate them at different times, or close. The pool uses the credentials of one open resolver, and
 * moves on to another one's when a server rejects them.
 */
class CredentialsPool extends DynamicCredentials {
  /** The first member is the one in use. */
  readonly members = new Set<Member>();

  get origin(): string | undefined {
    const [first] = this.members;
    return first && originOf(first.credentials);
  }

  sharingKey(): unknown {
    return new Identity(this);
  }

  get(): Promise<StaticCredentials> {
    const [first] = this.members;
    return new Promise((resolve) => resolve(first ? read(first) : {}));
  }

  override onRejected(rejected: Credentials): void {
    for (const member of [...this.members].filter((one) => sameCredentials(read(one), rejected))) {
      this.members.delete(member);
      this.members.add(member);
    }
  }
}

function read({ credentials }: Member): StaticCredentials {
  return credentials instanceof ClientCredentials ? credentials.current() : credentials;
}

export interface PoolMembership {
  /** The options for the shared connections. */
  readonly server: ParsedServerOptions;
  leave(this: void): void;
}

const pools = new Map<string, CredentialsPool>();

/**
 * Adds the credentials of `server` to the pool for `key`. The key must identify the deployment, so that credentials are
 * never sent to another deployment's servers.
 */
export function joinPool(key: string, server: ParsedServerOptions): PoolMembership {
  const { credentials } = server;
  // Resolvers with a credentials provider share connections only if the provider is the same, so no pool is needed.
  if (!isSynchronous(credentials)) return { server, leave: () => {} };
  const pool = pools.getOrInsertComputed(key, () => new CredentialsPool());
  const member: Member = { credentials };
  pool.members.add(member);
  return {
    server: { ...server, credentials: pool },
    leave: () => {
      if (pool.members.delete(member) && pool.members.size === 0) pools.delete(key);
    },
  };
}

function isSynchronous(source: CredentialsSource): source is Member['credentials'] {
  return source instanceof ClientCredentials || !(source instanceof DynamicCredentials);
}
