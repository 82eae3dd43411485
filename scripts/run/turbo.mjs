// node scripts/run/turbo.mjs ARGUMENTS…: runs turbo with a pnpm that it can start.

import '../setup/native-pnpm.mjs';
import '../setup/require-dependencies.mjs';

// The root package.json names no package manager (see turbo.json), so turbo would infer a repository with one package.
process.argv.splice(2, 0, '--skip-infer');
await import('turbo/bin/turbo');
