// pnpm --filter @switchmaster/nestjs e2e [--quick] [nest-10|nest-11|nest-12]: installs the built packages with npm next
// to each Nest major, and runs the application through every fault with both clients. With --quick, it runs only a
// shutdown and a planned failover with one client. Needs a build, redis-server and the network.

import { rm } from 'node:fs/promises';
import { parseArgs } from 'node:util';
import { install, pack, run } from './install.mjs';
import { lazyModules, scenariosOf, shutdownInOutage } from './scenarios.mjs';

const { values, positionals } = parseArgs({
  options: { quick: { type: 'boolean' } },
  allowPositionals: true,
});
const applications = positionals.length > 0 ? positionals : ['nest-10', 'nest-11', 'nest-12'];
let passed = 0;
let failed = 0;

function print(line) {
  process.stdout.write(`${line}\n`);
}

async function check(name, work) {
  try {
    const result = await work();
    passed += 1;
    print(`ok     ${name}${result ? `: ${result}` : ''}`);
  } catch (error) {
    failed += 1;
    print(`FAILED ${name}: ${error.message}`);
  }
}

const { folder: packed, tarballs } = await pack();
try {
  for (const application of applications) {
    let folder = '';
    await check(`${application}: npm install and tsc`, async () => {
      folder = await install(application, tarballs);
    });
    if (!folder) continue;
    const quickLibrary = application === 'nest-11' ? 'node-redis' : 'ioredis';
    for (const library of values.quick ? [quickLibrary] : ['ioredis', 'node-redis']) {
      for (const [name, scenario] of scenariosOf(folder, library).slice(0, values.quick ? 2 : undefined))
        await check(`${application}, ${library}: ${name}`, scenario);
    }
    await check(`${application}: lazy modules and scopes`, () => lazyModules(folder));
    await check(`${application}: shutdown hooks without Redis`, () => shutdownInOutage(folder));
    if (application !== 'nest-12') {
      await check(`${application}: Jest`, async () => {
        const output = await run('node', ['node_modules/jest/bin/jest.js', '--rootDir=dist', '--ci'], folder);
        return /Tests: .*/.exec(output)?.[0];
      });
    }
    await rm(folder, { recursive: true, force: true });
  }
} finally {
  await rm(packed, { recursive: true, force: true });
}
print(`${passed} passed, ${failed} failed`);
process.exitCode = failed === 0 ? 0 : 1;
