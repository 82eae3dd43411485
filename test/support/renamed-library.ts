import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { compileFunction } from 'node:vm';

/** Loads a separate copy of a CommonJS library in which `name` is renamed. Only the files that match `files` are copied. */
export function loadRenamed(entry: string, files: RegExp, name: RegExp): unknown {
  const modules = new Map<string, { exports: unknown }>();
  const load = (file: string): unknown => {
    const known = modules.get(file);
    if (known) return known.exports;
    const module = { exports: {} };
    modules.set(file, module);
    const original = createRequire(file);
    const require = (id: string): unknown => {
      const path = original.resolve(id);
      return path.endsWith('.js') && files.test(path) ? load(path) : original(id);
    };
    const source = readFileSync(file, 'utf8').replaceAll(name, '$&Renamed');
    compileFunction(source, ['module', 'exports', 'require']).call(
      undefined,
      module,
      module.exports,
      require,
    );
    return module.exports;
  };
  return load(entry);
}
