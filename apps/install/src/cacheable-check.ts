// Cacheable is not a development dependency, because its dependencies require Node.js 22. So its example is tested here.

import { extract, fromTarballs } from './docs.ts';
import { expectWholeLines } from './expect.ts';
import { TempProject } from './temp-project.ts';

const setup = `
  import { startCluster, until } from '@switchmaster/testing';

  const cluster = await startCluster({ replicas: 1, downAfterMs: 5000 });
`;

const crash = `
  const read = (price) => cache.getOrSet('tea', async () => price, { tags: ['prices'] });
  await secondary.store.ready();

  const master = await cluster.master();
  await cluster.kill(master);
  await until(() => secondary.store.state !== 'closed');
  await read('old');
  console.log('in the crash:', await read('new'));
  await until(() => secondary.store.state === 'closed', { timeoutMs: 60_000 });

  await cache.tags.invalidateTag('prices');
  console.log('invalidated:', await read('new'));
  await cache.disconnect();
  await cluster.stop();
`;

/** With the documented setup, `invalidateTag()` also applies to an entry that was cached during a crash. */
export async function expectTagsAfterCrash(): Promise<void> {
  await using project = await TempProject.create(['cacheable', 'redis']);
  const names = ['cache-manager', 'core', 'node-redis', 'testing'].map((name) => `@switchmaster/${name}`);
  await project.shell(fromTarballs(`npm install ${names.join(' ')}`));
  const example = extract('docs/cache.md', /^## Cacheable's tags$[^]*?^```js\n([^]*?)^```$/m);
  const program = setup + example.replace("['127.0.0.1:26379']", 'cluster.sentinels') + crash;
  expectWholeLines(await project.runFile('tags.mjs', program), ['in the crash: old', 'invalidated: new']);
}
