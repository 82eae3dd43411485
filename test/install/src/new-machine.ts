// `pnpm check:new-machine [test arguments…]` follows the README in a clone of HEAD, as a new user would.

import { ok } from 'node:assert/strict';
import { withSentinels } from '@switchmaster/test-support/examples';
import { startCluster } from '@switchmaster/testing';
import { Checks } from './checks.ts';
import { extract, guides, readDoc } from './docs.ts';
import { expectLine, expectWholeLines } from './expect.ts';
import { NewUser } from './new-user.ts';

const check = new Checks([]).run;
const documented = (script: string): string =>
  extract('README.md', new RegExp(`^npx [^#\\n]* ${script}\\b`, 'm'));

// After the first release, the README no longer says how to pack, but the check still installs the tarballs.
const { published } = JSON.parse(readDoc('package.json')) as { published: boolean };
const pack = published ? documented('demo').replace(/demo$/, 'pack:all') : documented('pack:all');
const exportPath = published
  ? 'export SWITCHMASTER="$PWD"'
  : extract('README.md', /^export SWITCHMASTER=.*/m);

await using user = await NewUser.create();
console.log(await user.shell('id; pwd; node --version; npm --version; "$REDIS_SERVER" --version'));

await check('demo', async () => expectLine(await user.shell(documented('demo')), 'acknowledged writes'));
await check('test', async () =>
  console.log(await user.shell(`${documented('test')} "$@"`, process.argv.slice(2))),
);
await check('pack:all', async () => void (await user.shell(pack)));

await check('the first install line and the first example', async () => {
  const readme = guides().find(({ page }) => page === 'README.md');
  const example = readme?.examples[0];
  ok(readme && example?.expectedOutput.length, 'The first example of the README states no output.');
  await user.shell(`${exportPath}; mkdir ../app; cd ../app; ${readme.install}`);
  await using cluster = await startCluster({ replicas: 1, downAfterMs: 5000 });
  const program = withSentinels(example.code, cluster.sentinels);
  const output = await user.shell('cd ../app; printf %s "$1" >app.mjs; node app.mjs', [program]);
  expectWholeLines(output, example.expectedOutput);
});
