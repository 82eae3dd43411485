// Node.js strips types, but does not compile Nest's decorators.

import { join } from 'node:path';
import { register } from 'tsx/esm/api';

register({ tsconfig: join(import.meta.dirname, 'tsconfig.json') });
await import('./src/main.ts');
