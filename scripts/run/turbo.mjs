// node scripts/run/turbo.mjs ARGUMENTS…: runs turbo with a pnpm that it can start.

import '../setup/native-pnpm.mjs';
import '../setup/require-dependencies.mjs';

await import('turbo/bin/turbo');
