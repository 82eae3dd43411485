// node scripts/turbo.mjs ARGUMENTS…: runs turbo with a pnpm that it can start.

import './native-pnpm.mjs';
import './require-dependencies.mjs';

await import('turbo/bin/turbo');
