import { SwitchmasterError } from '@switchmaster/core';
import { validate, warn } from '@switchmaster/core/internal';
import type { StaleRange } from './journal/stale-range.ts';
import { parseNamespace } from './layout/keys.ts';
import { layouts, type Layout } from './layout/layout.ts';
import type { ParsedStoreOptions, StoreOptions } from './options.ts';

/** A store's current namespace, which Keyv can change, and the Redis keys that belong to it. */
export class KeySpace {
  /** The first Keyv that took the store, if it is known. */
  owner: { readonly namespace: string | undefined } | undefined;
  readonly #configured: string | undefined;
  readonly #options: ParsedStoreOptions;
  readonly #layout: Layout;
  #namespace: string;
  #isDefaultIntended: boolean;
  #isUnset = false;
  #firstAssigned: string | undefined;
  #hasReportedOverwrite = false;

  constructor(options: ParsedStoreOptions, explicit: StoreOptions) {
    this.#options = options;
    this.#layout = layouts[options.layout](options.keyPrefixSeparator);
    this.#namespace = options.namespace;
    this.#isDefaultIntended = (explicit.namespace ?? explicit.layout) !== undefined;
    this.#configured = explicit.namespace;
    if (options.prefixes.ignored) warn('SWITCHMASTER_SETTING_IGNORED', ignoredPrefixMessage(options));
  }

  get namespace(): string {
    return this.#namespace;
  }

  set namespace(namespace: string | undefined) {
    const { namespace: initial, keyPrefixSeparator } = this.#options;
    this.#namespace = namespace ? parseNamespace(namespace, keyPrefixSeparator) : initial;
    this.#isUnset = !namespace;
    this.#firstAssigned ??= this.#namespace;
    // The application may set a namespace right after it has created the Keyv.
    queueMicrotask(() => this.#warnIfUnset());
    queueMicrotask(() => this.#warnIfOverwritten());
  }

  get prefix(): string {
    return this.#options.prefixes.ofStore + this.#layout.prefixOf(this.#namespace);
  }

  /** Applications delete the keys that they list, so a listing is refused wherever `clear()` is. */
  prefixToList(namespace?: string): string {
    assertCanDeleteRanges(this.#options);
    if (!namespace) return this.prefix;
    const { prefixes, keyPrefixSeparator } = this.#options;
    return prefixes.ofStore + this.#layout.prefixOf(parseNamespace(namespace, keyPrefixSeparator));
  }

  /** @throws SwitchmasterError `INVALID_OPTION` if the pattern is missing, or can only match keys outside the cache. */
  rangeOf(glob: string): StaleRange {
    assertCanDeleteRanges(this.#options);
    if (typeof glob !== 'string' || glob === '')
      throw validate.invalid('pattern', "a Redis glob pattern, such as 'user:*'", validate.show(glob));
    if (glob === '*' || this.#layout.owns(glob)) return { prefix: this.prefix, glob };
    const expected = `a pattern without '${this.#options.keyPrefixSeparator}', because such keys belong to other namespaces`;
    throw validate.invalid('pattern', expected, validate.show(glob));
  }

  /**
   * The namespace that the application intends, or `undefined` if any is acceptable. The first matching row applies.
   *
   * | the namespace                   | expected                        | reason                                     |
   * | ------------------------------- | ------------------------------- | ------------------------------------------ |
   * | is the first one assigned       | the store's option, if any      | Keyv overwrites it when it takes a store.  |
   * | changed, and the owner is known | the owner's, or the initial one | A Keyv may change its own namespace.       |
   * | changed from a default          | the store's option, if any      | Applications replace a default on purpose. |
   * | changed from any other          | the first one assigned          | A second Keyv probably took the store.     |
   */
  #expectedNamespace(): string | undefined {
    const first = this.#firstAssigned;
    if (this.#namespace === first) return this.#configured;
    if (this.owner) return this.owner.namespace || this.#options.namespace;
    const wasDefault = first === 'keyv' || first === this.#options.namespace;
    return wasDefault ? this.#configured : first;
  }

  #warnIfOverwritten(): void {
    const expected = this.#expectedNamespace() ?? this.#namespace;
    if (expected === this.#namespace || this.#options.layout !== 'keyv' || this.#hasReportedOverwrite) return;
    this.#hasReportedOverwrite = true;
    warn(
      'SWITCHMASTER_SETTING_IGNORED',
      `Keyv has replaced the store's namespace '${expected}' with '${this.#namespace}', so two caches may read or clear each other's entries. ` +
        'Give each Keyv its own store and set `namespace` on the Keyv, or use createStore({ namespace }).',
    );
  }

  #warnIfUnset(): void {
    if (!this.#isUnset || this.#isDefaultIntended) return;
    this.#isDefaultIntended = true;
    warn(
      'SWITCHMASTER_CACHE_NAMESPACE_UNSET',
      `The Keyv has no namespace, so SwitchmasterStore prefixes its keys with '${this.prefix}', unlike @keyv/redis. ` +
        `To share entries with @keyv/redis, set \`layout: 'no-namespace'\` on the store. To keep the current keys, set \`namespace: '${this.#namespace}'\` on the store.`,
    );
  }
}

export function assertCanDeleteRanges(options: ParsedStoreOptions): void {
  if (!options.canDeleteRanges) throw new SwitchmasterError('INVALID_OPTION', ignoredPrefixMessage(options));
}

function ignoredPrefixMessage({ prefixes, canDeleteRanges }: ParsedStoreOptions): string {
  const effect = canDeleteRanges
    ? 'applications with the same namespace share their entries'
    : 'keys(), iterator(), clear() and deleteByPattern() would include the keys of other applications, and refuse to run';
  return (
    `This client does not add its \`keyPrefix\` to the cache's keys, so ${effect}. ` +
    `Set \`keyPrefix: '${prefixes.ignored}'\` on the store. To keep the current keys instead, pass a client without a prefix.`
  );
}
