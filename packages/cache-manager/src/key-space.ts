import { SwitchmasterError } from '@switchmaster/core';
import { validate, warn } from '@switchmaster/core/internal';
import type { StaleRange } from './journal/stale-range.ts';
import type { KeyvSettings } from './keyv-settings.ts';
import { parseNamespace } from './layout/keys.ts';
import { layouts, type Layout } from './layout/layout.ts';
import type { ParsedStoreOptions, StoreOptions } from './options.ts';

/** A store's current namespace, which Keyv can change, and the Redis keys that belong to it. */
export class KeySpace {
  readonly #configured: string | undefined;
  readonly #options: ParsedStoreOptions;
  readonly #layout: Layout;
  readonly #keyv: KeyvSettings;
  #namespace: string;
  #isDefaultIntended: boolean;
  #isUnset = false;
  #firstAssigned: string | undefined;
  /** Set once the current namespace has been checked. */
  #prefix: string | undefined;
  #hasWarned = false;

  constructor(options: ParsedStoreOptions, explicit: StoreOptions, keyv: KeyvSettings) {
    this.#keyv = keyv;
    this.#options = options;
    this.#layout = layouts[options.layout](options.keyPrefixSeparator);
    this.#namespace = options.namespace;
    this.#isDefaultIntended = (explicit.namespace ?? explicit.layout) !== undefined;
    this.#configured = explicit.namespace;
  }

  get namespace(): string {
    return this.#namespace;
  }

  set namespace(namespace: string | undefined) {
    const { namespace: initial, keyPrefixSeparator } = this.#options;
    this.#namespace = namespace ? parseNamespace(namespace, keyPrefixSeparator) : initial;
    this.#isUnset = !namespace;
    this.#firstAssigned ??= this.#namespace;
    this.#prefix = undefined;
    // The application may set a namespace right after it has created the Keyv.
    queueMicrotask(() => this.#warnIfUnset());
    queueMicrotask(() => this.#check());
  }

  /** @throws SwitchmasterError `INVALID_OPTION` if the keys would lack a namespace that the application has set. */
  get prefix(): string {
    if (this.#prefix !== undefined) return this.#prefix;
    const conflict = this.#check();
    if (conflict) throw new SwitchmasterError('INVALID_OPTION', conflict);
    return (this.#prefix = this.#prefixOf(this.#namespace));
  }

  prefixToList(namespace?: string): string {
    const { prefix } = this;
    return namespace ? this.#prefixOf(parseNamespace(namespace, this.#options.keyPrefixSeparator)) : prefix;
  }

  /** @throws SwitchmasterError `INVALID_OPTION` if the pattern is missing, or can only match keys outside the cache. */
  rangeOf(glob: string): StaleRange {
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
    const { owner } = this.#keyv;
    if (owner) return owner.namespace || this.#options.namespace;
    const wasDefault = first === 'keyv' || first === this.#options.namespace;
    return wasDefault ? this.#configured : first;
  }

  #prefixOf(namespace: string): string {
    return this.#options.prefixes.ofStore + this.#layout.prefixOf(namespace);
  }

  /** Returns why operations are refused, if they are. It also warns, because Keyv hides the store's rejections. */
  #check(): string | undefined {
    return this.#options.layout === 'keyv' ? this.#checkOverwritten() : this.#checkLayout();
  }

  /** Keyvs that add their own prefixes may share a store, because neither can read the other's entries. */
  #checkOverwritten(): string | undefined {
    const expected = this.#expectedNamespace() ?? this.#namespace;
    if (expected === this.#namespace) return undefined;
    const isRefused = expected === this.#configured || this.#keyv.isSharedWithoutPrefix;
    const result = isRefused
      ? 'the store refuses all operations'
      : "two caches may clear each other's entries";
    const message =
      `Keyv has replaced the store's namespace '${expected}' with '${this.#namespace}', so ${result}. ` +
      'Give each Keyv its own store and set `namespace` on the Keyv, or use createStore({ namespace }).';
    this.#warnOnce(message);
    return isRefused ? message : undefined;
  }

  #checkLayout(): string | undefined {
    const { layout } = this.#options;
    // `keyv` is the default namespace of Keyv 5.
    const isSet = this.#firstAssigned !== undefined && !this.#isUnset && this.#namespace !== 'keyv';
    if (!isSet || !this.#keyv.addsNoPrefix) return undefined;
    const conflict = `The store refuses all operations, because the namespace '${this.#namespace}' cannot be applied in the layout '${layout}'. Remove one of the two options, or use \`keyPrefix\`.`;
    this.#warnOnce(conflict);
    return conflict;
  }

  #warnOnce(message: string): void {
    if (!this.#hasWarned) warn('SWITCHMASTER_SETTING_IGNORED', message);
    this.#hasWarned = true;
  }

  #warnIfUnset(): void {
    if (!this.#isUnset || this.#isDefaultIntended) return;
    this.#isDefaultIntended = true;
    warn(
      'SWITCHMASTER_CACHE_NAMESPACE_UNSET',
      `The Keyv has no namespace, so SwitchmasterStore prefixes its keys with '${this.#prefixOf(this.#namespace)}', unlike @keyv/redis. ` +
        `To share entries with @keyv/redis, set \`layout: 'no-namespace'\` on the store. To keep the current keys, set \`namespace: '${this.#namespace}'\` on the store.`,
    );
  }
}
