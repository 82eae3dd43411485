import { SwitchmasterError } from '@switchmaster/core';
import { validate, warn } from '@switchmaster/core/internal';
import type { KeyvSettings } from './settings.ts';
import { parseNamespace } from '../layout/keys.ts';
import { layouts, type Layout } from '../layout/layout.ts';
import type { ParsedStoreOptions, StoreOptions } from '../options/options.ts';

/** What Keyv 5 assigns unless the application has set a namespace. */
const keyvDefault = 'keyv';

/**
 * A store's namespace, and the Redis keys that belong to it. Keyv assigns its own namespace to the store. The store's
 * option replaces a default. Any other conflict throws, because two caches would share or clear each other's entries.
 */
export class KeySpace {
  readonly #option: string | undefined;
  readonly #options: ParsedStoreOptions;
  readonly #layout: Layout;
  readonly #keyv: KeyvSettings;
  /** The Keyv's namespace, `''` if it has none, or `undefined` until it is assigned. */
  #assigned: string | undefined;
  #prefix: string;
  #isDefaultIntended: boolean;

  constructor(options: ParsedStoreOptions, explicit: StoreOptions, keyv: KeyvSettings) {
    this.#keyv = keyv;
    this.#options = options;
    this.#layout = layouts[options.layout](options.keyPrefixSeparator);
    this.#option = explicit.namespace ?? undefined;
    this.#prefix = this.#prefixOf(options.namespace);
    this.#isDefaultIntended = (explicit.namespace ?? explicit.layout) !== undefined;
  }

  /** It stays Keyv's default although the option replaces that, because Keyv's iterator skips the keys that lack it. */
  get namespace(): string {
    return this.#assigned || this.#options.namespace;
  }

  get prefix(): string {
    return this.#prefix;
  }

  /** @throws SwitchmasterError `INVALID_OPTION` if the store cannot apply the namespace. */
  assign(namespace: string | undefined): void {
    const name = namespace || '';
    if (name === this.#assigned) return;
    this.#assertApplicable(name, this.#keyv.addsNoPrefix);
    const isInUse = this.#assigned !== undefined || this.#keyv.isShared;
    if (isInUse && this.#differs(name) && !this.#mayReplace(name)) throw this.#sharedError(name);
    const isReplaced = this.#assigned === undefined && name === keyvDefault && this.#option !== undefined;
    this.#prefix = this.#prefixOf((isReplaced ? '' : name) || this.#options.namespace);
    this.#assigned = name;
    // The application may set a namespace right after it has created the Keyv.
    queueMicrotask(() => this.#warnIfUnset());
  }

  /** Checks a Keyv that is about to take the store, before that has any effect. */
  assertAcceptable(namespace: string | undefined, addsNoPrefix: boolean): void {
    const name = namespace || '';
    this.#assertApplicable(name, addsNoPrefix);
    if (this.#keyv.hasKeyv && this.#differs(name)) throw this.#sharedError(name);
  }

  prefixToList(namespace?: string): string {
    if (!namespace || namespace === this.namespace) return this.#prefix;
    return this.#prefixOf(parseNamespace(namespace, this.#options.keyPrefixSeparator));
  }

  /** @throws SwitchmasterError `INVALID_OPTION` if the pattern is missing, or can only match keys outside the cache. */
  assertPattern(glob: string): void {
    if (typeof glob !== 'string' || glob === '')
      throw validate.invalid('pattern', "a Redis glob pattern, such as 'user:*'", validate.show(glob));
    if (glob === '*' || this.#layout.owns(glob)) return;
    const expected = `a pattern without '${this.#options.keyPrefixSeparator}', because such keys belong to other namespaces`;
    throw validate.invalid('pattern', expected, validate.show(glob));
  }

  #assertApplicable(name: string, addsNoPrefix: boolean): void {
    if (isDefault(name)) return;
    const { layout, keyPrefixSeparator } = this.#options;
    parseNamespace(name, keyPrefixSeparator);
    if (layout !== 'keyv' && addsNoPrefix) {
      const message = `The namespace '${name}' cannot be applied in the layout '${layout}'. Remove one of the two options, or use \`keyPrefix\`.`;
      throw new SwitchmasterError('INVALID_OPTION', message);
    }
    if (this.#assigned === undefined && this.#option !== undefined && name !== this.#option) {
      const message = `The Keyv has the namespace '${name}', but its store has '${this.#option}'. Remove one of them.`;
      throw new SwitchmasterError('INVALID_OPTION', message);
    }
  }

  #differs(name: string): boolean {
    return (name || this.#options.namespace) !== this.namespace;
  }

  /** A Keyv may change its own namespace, as Nest and Cacheable make it do, unless it shares the store. */
  #mayReplace(name: string): boolean {
    // The store cannot see a Keyv 5 from another copy of the package. Applications replace a default on purpose.
    return (
      this.#keyv.allHaveNamespace(name) ?? (isDefault(this.#assigned) && (this.#option ?? name) === name)
    );
  }

  #sharedError(name: string): SwitchmasterError {
    const [wanted, used] = [name, this.#assigned].map((one) =>
      one ? `the namespace '${one}'` : 'no namespace',
    );
    const message = `A Keyv with ${wanted} cannot use a store that is already used with ${used}. Give each Keyv its own store.`;
    return new SwitchmasterError('INVALID_OPTION', message);
  }

  #prefixOf(namespace: string): string {
    return this.#options.prefixes.ofStore + this.#layout.prefixOf(namespace);
  }

  #warnIfUnset(): void {
    if (this.#assigned !== '' || this.#isDefaultIntended) return;
    this.#isDefaultIntended = true;
    warn(
      'SWITCHMASTER_CACHE_NAMESPACE_UNSET',
      `The Keyv has no namespace, so SwitchmasterStore prefixes its keys with '${this.#prefix}', unlike @keyv/redis. ` +
        `To share entries with @keyv/redis, set \`layout: 'no-namespace'\` on the store. To keep the current keys, set \`namespace: '${this.namespace}'\` on the store.`,
    );
  }
}

function isDefault(name: string | undefined): boolean {
  return !name || name === keyvDefault;
}
