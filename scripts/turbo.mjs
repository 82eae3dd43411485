// node scripts/turbo.mjs ARGUMENTS…: runs turbo with a pnpm that it can start.

import './native-pnpm.mjs';
import 'turbo/bin/turbo';
