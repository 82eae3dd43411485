// pnpm explore: runs test/explorer, and first downloads the server that --server names. See --help.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { environmentWithRedis } from '../setup/ensure-redis.mjs';
import { findServer } from '../matrix/servers.mjs';
import '../setup/require-dependencies.mjs';
import { runNode } from './run-node.mjs';

const { Rolldown } = await import('tsdown');

const root = new URL('../..', import.meta.url);
const main = new URL('test/explorer/src/main.ts', root);
const plantedBugs = JSON.parse(readFileSync(new URL('test/explorer/planted-bugs.json', root), 'utf8'));

const args = process.argv.slice(2).filter((argument) => argument !== '--');
const options = {
  server: { type: 'string' },
  plant: { type: 'string' },
  'planted-bugs': { type: 'boolean' },
};
const { values } = parseArgs({ args, options, strict: false });
const { server, plant } = values;
const env = server ? { REDIS_SERVER: findServer(server, { acceptsPath: true }) } : {};

const folder = mkdtempSync(join(tmpdir(), 'switchmaster-explorer-'));
process.on('exit', () => rmSync(folder, { recursive: true, force: true }));

if (plant !== undefined && !Object.hasOwn(plantedBugs, plant))
  fail(`Unknown planted bug ${plant}. Use one of ${Object.keys(plantedBugs).join(', ')}.`);
if (values['planted-bugs']) await checkPlantedBugs(plant ? [plant] : Object.keys(plantedBugs));
else await runNode([...(await bundle(plant)), ...args], env);

/** A bundle starts and runs faster than the sources do. Returns the arguments for Node.js. */
async function bundle(bugName) {
  const dir = join(folder, bugName ?? 'original');
  await Rolldown.build({
    input: fileURLToPath(main),
    platform: 'node',
    // The adapters look for their libraries from their own location.
    transform: { target: 'node26', define: { 'import.meta.url': JSON.stringify(main.href) } },
    resolve: { conditionNames: ['@switchmaster/source', 'node', 'import'] },
    external: (id, _, isResolved) => isResolved && id.includes('/node_modules/'),
    plugins: bugName ? [planting(bugName)] : [],
    output: { dir, entryFileNames: 'main.mjs', chunkFileNames: '[name]-[hash].mjs' },
  });
  return ['--max-semi-space-size=64', join(dir, 'main.mjs')];
}

/** A plugin that changes one source file in the bundle only. */
function planting(name) {
  const { file, find, replace } = plantedBugs[name];
  const path = fileURLToPath(new URL(file, root));
  const parts = readFileSync(path, 'utf8').split(find);
  if (parts.length !== 2)
    fail(`Cannot plant ${name}: ${file} must contain \`${find}\` exactly once. Update planted-bugs.json.`);
  return { name: 'plant-bug', load: (id) => (id === path ? parts.join(replace) : null) };
}

/** Each bug's scenario must have no finding without the bug, and break the expected rule with it. */
async function checkPlantedBugs(names) {
  const environment = { ...(await environmentWithRedis()), ...env };
  const search = async (bugName, scenarios) => {
    const flags = ['--bail', '--brief', '--no-shrink', '--rounds=10', '--search'];
    const all = [...(await bundle(bugName)), ...flags, ...scenarios.map((one) => JSON.stringify(one))];
    return spawnSync(process.execPath, all, { env: environment, encoding: 'utf8' });
  };
  const original = await search(
    undefined,
    names.map((name) => plantedBugs[name].scenario),
  );
  if (original.status !== 0)
    fail(`${original.stdout}${original.stderr}The scenarios fail without a planted bug.`);
  let caught = 0;
  for (const name of names) {
    const { scenario, finding } = plantedBugs[name];
    const { stdout, stderr } = await search(name, [scenario]);
    const isCaught = stdout.includes(`FINDING ${scenario.client}: ${finding}\n`);
    console.log(isCaught ? `caught ${name}: ${finding}` : `MISSED ${name}: ${finding}\n${stdout}${stderr}`);
    caught += Number(isCaught);
  }
  console.log(`${caught} of ${names.length} planted bugs were caught.`);
  process.exitCode = caught === names.length ? 0 : 1;
}

function fail(message) {
  console.error(message);
  process.exit(2);
}
