import type { Client } from './client.ts';

/** The class of ioredis 5 and 6 and of iovalkey, as far as its internals are used. */
export interface RedisClass {
  readonly prototype: {
    readonly parseOptions: (this: Client, ...args: unknown[]) => void;
    readonly setStatus: (this: Client, ...args: unknown[]) => void;
  };
}

export interface Loaded {
  readonly found: RedisClass;
  /** Where its library is. */
  readonly folder: string;
}

let known: { readonly modules: number; readonly classes: readonly Loaded[] } = { modules: 0, classes: [] };

/** The classes that this process has loaded: there may be several copies. Those in bundles are not seen. */
export function loadedClasses(): readonly Loaded[] {
  // Bundles declare `createRequire` themselves and may lack `import.meta.url`. Any path leads to the same cache.
  const { cache } = process.getBuiltinModule('node:module').createRequire(process.execPath);
  const { length } = Object.keys(cache);
  if (length !== known.modules) known = { modules: length, classes: Object.values(cache).flatMap(look) };
  return known.classes;
}

function look(module: NodeJS.Module | undefined): Loaded[] {
  const folder = /^.*[\\/]node_modules[\\/](?:ioredis|iovalkey)(?=[\\/])/.exec(module?.filename ?? '')?.[0];
  const found = folder === undefined ? undefined : classIn(module?.exports);
  return folder !== undefined && found ? [{ found, folder }] : [];
}

/** The client class, if a module exports it. */
export function classIn(exports: unknown): RedisClass | undefined {
  const value = (exports as { default?: unknown } | undefined)?.default;
  return isRedisClass(value) ? value : undefined;
}

export function isRedisClass(value: unknown): value is RedisClass {
  return (
    typeof value === 'function' &&
    typeof (value as Partial<RedisClass>).prototype?.parseOptions === 'function'
  );
}
