/** The major version of a peer dependency. `undefined` if it is not installed, or cannot be found, as from a bundle. */
export function installedMajorOf(name: string): number | undefined {
  try {
    // The `exports` of cache-manager leave out its package.json.
    const path = process.getBuiltinModule('node:module').findPackageJSON(name, import.meta.url);
    const text = process.getBuiltinModule('node:fs').readFileSync(path as string, 'utf8');
    return Number.parseInt((JSON.parse(text) as { readonly version: string }).version, 10);
  } catch {
    return undefined;
  }
}
