import type { Credentials } from '@switchmaster/core';
import { credentialsIn, sameCredentials, type CredentialOptions } from '../credentials.ts';
import type { ResolverSource } from './source.ts';

/** Follows the credentials of one client, which change through its options or with `AUTH`, and passes them to its resolver. */
export class Authentication {
  /** The credentials that the application has sent with `AUTH` or `HELLO` since the credential options last changed. */
  identity: Credentials | undefined;
  readonly #options: CredentialOptions;
  readonly #shared: ResolverSource['credentials'];
  /** The options as they were at the last attempt. */
  #lastOptions: CredentialOptions;

  constructor(options: CredentialOptions, shared: ResolverSource['credentials']) {
    this.#options = options;
    this.#shared = shared;
    this.#lastOptions = copyOf(options);
  }

  onAttempt(): void {
    const options = this.#options;
    if (!sameCredentials(credentialsIn(options), credentialsIn(this.#lastOptions))) this.identity = undefined;
    this.#shared.node?.add(options, this.#lastOptions);
    this.#shared.sentinel?.add(options, this.#lastOptions);
    this.#lastOptions = copyOf(options);
  }

  onAuth(credentials: Credentials): void {
    const isFromOptions = sameCredentials(credentials, credentialsIn(this.#options));
    this.identity = isFromOptions ? undefined : credentials;
    if (!isFromOptions) this.#shared.node?.accepted(credentials);
  }

  onClose(): void {
    this.#shared.node?.remove(this.#options);
    this.#shared.sentinel?.remove(this.#options);
  }
}

function copyOf({
  username,
  password,
  sentinelUsername,
  sentinelPassword,
}: CredentialOptions): CredentialOptions {
  return { username, password, sentinelUsername, sentinelPassword };
}
