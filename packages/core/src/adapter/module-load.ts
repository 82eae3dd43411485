import { subscribe } from 'node:diagnostics_channel';
import type { ModuleSource } from 'node:module';
import { isNode } from '../runtime.ts';

interface LoadedModule {
  readonly path: string;
  readonly exports: unknown;
}

const channelName = 'switchmaster.module-load';

/** Appended to a module's source. Unlike a global function, a channel also exists where no hook has subscribed. */
const publishing = `
;require('node:diagnostics_channel').channel(Symbol.for('${channelName}')).publish({ path: __filename, exports: module.exports });`;

/**
 * Calls `onLoad` with the exports of the CommonJS module `file`, and the folder of its package, for each copy of
 * `packages`. It sees the copies that a `require()` hook misses: those that are loaded already, and those whose source
 * an ESM loader supplies. A caller still needs that hook, for tsx, Bun and Deno.
 */
export function onModuleLoad(
  packages: readonly string[],
  file: string,
  onLoad: (exports: unknown, folder: string) => void,
): void {
  const endings = packages.map((name) => `/node_modules/${name}/${file}`);
  const matches = (path: string): boolean => endings.some((end) => path.replaceAll('\\', '/').endsWith(end));
  const report = ({ path, exports }: LoadedModule): void => {
    if (matches(path)) onLoad(exports, path.slice(0, -file.length - 1));
  };
  const { createRequire, registerHooks } = process.getBuiltinModule('node:module');
  for (const [path, module] of Object.entries(createRequire(process.execPath).cache))
    report({ path, exports: module?.exports });
  // Bun lacks `registerHooks()`. Deno 2.9 cannot `require()` JSON once a hook is registered.
  if (!isNode) return;
  subscribe(Symbol.for(channelName), (module) => report(module as LoadedModule));
  try {
    registerHooks({
      load(url, context, next) {
        const loaded = next(url, context);
        return loaded.source && matches(url)
          ? { ...loaded, source: textOf(loaded.source) + publishing }
          : loaded;
      },
    });
  } catch {
    // Jest refuses the call, and loads modules itself.
  }
}

function textOf(source: ModuleSource): string {
  return typeof source === 'string' ? source : new TextDecoder().decode(source);
}
