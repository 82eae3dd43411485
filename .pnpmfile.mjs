// Adjusts a package's manifest for `pnpm pack` and `pnpm publish`.

import { readFileSync } from 'node:fs';
import { basename } from 'node:path';

const root = JSON.parse(readFileSync(new URL('package.json', import.meta.url), 'utf8'));

export const hooks = { beforePacking };

function beforePacking(manifest, folder) {
  return {
    ...manifest,
    ...addressOf(folder),
    ...peersOf(manifest),
    exports: withoutSources(manifest.exports),
  };
}

/**
 * Our packages require exactly their own version of each other, because `core/internal` may change in any release.
 * In the repository the range is open, because Changesets makes a major
 * release whenever a peer leaves its range, which before 1.0 would be every minor release.
 */
function peersOf({ peerDependencies, version }) {
  if (!peerDependencies) return {};
  const rangeOf = ([name, range]) => [name, name.startsWith('@switchmaster/') ? version : range];
  return { peerDependencies: Object.fromEntries(Object.entries(peerDependencies).map(rangeOf)) };
}

/** Copies `repository`, `homepage`, `bugs` and `author` from the root package.json. */
function addressOf(folder) {
  const { author, homepage, bugs, repository } = root;
  if (!repository) return {};
  return {
    author,
    homepage,
    bugs,
    repository: { ...repository, directory: `packages/${basename(folder)}` },
  };
}

/** The source condition works only inside this repository. */
function withoutSources(exports) {
  return JSON.parse(
    JSON.stringify(exports, (key, value) => (key === '@switchmaster/source' ? undefined : value)),
  );
}
