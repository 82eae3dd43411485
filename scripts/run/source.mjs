// node scripts/run/source.mjs FILE [arguments]: runs a program of this repository from its sources.

import { runNode } from './run-node.mjs';

// `pnpm demo -- --json` forwards the two dashes.
const [file = '', ...args] = process.argv.slice(2).filter((argument) => argument !== '--');
// Nest's decorators need the compiler options in the app's tsconfig.json.
const folder = file.split('/').slice(0, 2).join('/');
await runNode(['--conditions=@switchmaster/source', '--import=tsx', file, ...args], {
  TSX_TSCONFIG_PATH: `${folder}/tsconfig.json`,
});
