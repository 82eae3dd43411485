// pnpm explore: runs apps/explorer, and first downloads the server that --server names. See --help.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { Rolldown } from 'tsdown';
import { findServer } from './matrix/servers.mjs';
import { runNode } from './run.mjs';

const args = process.argv.slice(2).filter((argument) => argument !== '--');
const { server } = parseArgs({ args, options: { server: { type: 'string' } }, strict: false }).values;

// A bundle starts and runs faster than the sources do with tsx.
const folder = mkdtempSync(join(tmpdir(), 'switchmaster-explorer-'));
process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
const main = new URL('../apps/explorer/src/main.ts', import.meta.url);
await Rolldown.build({
  input: fileURLToPath(main),
  platform: 'node',
  // The adapters look for their libraries from their own location.
  transform: { target: 'node20.19', define: { 'import.meta.url': JSON.stringify(main.href) } },
  resolve: { conditionNames: ['@switchmaster/source', 'node', 'import'] },
  external: (id, _, isResolved) => isResolved && id.includes('/node_modules/'),
  output: { dir: folder, entryFileNames: 'main.mjs', chunkFileNames: '[name]-[hash].mjs' },
});
await runNode(['--max-semi-space-size=64', join(folder, 'main.mjs'), ...args], {
  ...(server && { REDIS_SERVER: server.includes('/') ? server : findServer(server) }),
});
