import { ok } from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { withSentinels } from '@switchmaster/test-support/examples';
import type { Cluster } from '@switchmaster/testing';
import type { Guide } from './docs.ts';
import { expectWholeLines } from './expect.ts';
import { TempProject } from './temp-project.ts';

const yarn = `node "${createRequire(import.meta.url).resolve('@yarnpkg/cli-dist/bin/yarn.js')}"`;

/** Runs a guide's install line and its first example under Yarn's Plug'n'Play. */
export async function expectWithYarn(
  { install, examples: [example] }: Guide,
  cluster: Cluster,
): Promise<void> {
  ok(example);
  await using project = await TempProject.create();
  // Yarn does not read npm's settings, and would keep a copy of each tarball in the home folder.
  const env = {
    YARN_NPM_REGISTRY_SERVER: (await project.shell('npm config get registry 2>/dev/null')).trim(),
    YARN_GLOBAL_FOLDER: join(project.path, '.yarn-global'),
    YARN_ENABLE_TELEMETRY: 'false',
  };
  await project.shell(install.replace('npm install', `${yarn} add`), env);
  ok(existsSync(join(project.path, '.pnp.cjs')), "Yarn must use Plug'n'Play");
  await (await cluster.master()).command('FLUSHALL');
  await project.write('app.mjs', withSentinels(example.code, cluster.sentinels));
  expectWholeLines(await project.shell(`${yarn} node app.mjs`, env), example.expectedOutput);
}
