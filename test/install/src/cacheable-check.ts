import { extract, fromTarballs } from './docs.ts';
import { expectWholeLines } from './expect.ts';
import { TempProject } from './temp-project.ts';

const setup = `
  import { startCluster, until } from '@switchmaster/testing';

  const cluster = await startCluster({ replicas: 1, downAfterMs: 5000 });
`;

const crash = `
  const read = (key, price) => cache.getOrSet(key, async () => price, { tags: ['prices'] });
  await store.store.ready();

  const master = await cluster.master();
  await cluster.kill(master);
  await until(() => store.store.state !== 'closed');
  console.log('in the crash:', await read('tea', 'old'));
  await until(() => store.store.state === 'closed', { timeoutMs: 60_000 });
  await read('coffee', 'old');
  console.log('cached:', await read('coffee', 'new'));

  await cache.tags.invalidateTag('prices');
  console.log('invalidated:', await read('tea', 'new'), await read('coffee', 'new'));
  await cache.disconnect();
  await cluster.stop();
`;

/** With the documented setup, `invalidateTag()` applies to the entries that were loaded during and after a crash. */
export async function expectTagsAfterCrash(): Promise<void> {
  await using project = await TempProject.create(['cacheable', 'redis']);
  const names = ['cache-manager', 'core', 'node-redis', 'testing'].map((name) => `@switchmaster/${name}`);
  await project.shell(fromTarballs(`npm install ${names.join(' ')}`));
  const example = extract('docs/reference/cache.md', /^## Cacheable's tags$[^]*?^```js\n([^]*?)^```$/m);
  const program = setup + example.replace("['127.0.0.1:26379']", 'cluster.sentinels') + crash;
  const output = await project.runFile('tags.mjs', program);
  expectWholeLines(output, ['in the crash: old', 'cached: old', 'invalidated: new new']);
}
