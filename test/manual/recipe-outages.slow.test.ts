// Runs the files of docs/recipes.md as a process, in outages that do not end.

import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtemp, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Cluster, startCluster, until } from '@switchmaster/testing';
import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import { blocksOf, readPage } from './documented-servers.ts';
import { libraries, type Library, localVariables } from './recipes.ts';

const wait = { timeoutMs: 90_000 };
// With this cache, only the first process has to strip the types of the packages.
const compileCache = await mkdtemp(join(tmpdir(), 'switchmaster-compiled-'));
afterAll(() => rm(compileCache, { recursive: true }));
const blocks = blocksOf(await readPage('recipes'), 'js');

/** Runs the calls that the test sends. The recipe's job returns what `console.log()` does, so it runs until `finishJob()`. */
const main = `
  import { createInterface } from 'node:readline';
  import { port } from './app.mjs';
  const files = ['cache', 'queue', 'counter', 'sessions', 'lock', 'limiter'];
  for (const file of files) Object.assign(globalThis, await import('./' + file + '.mjs'));
  const job = Promise.withResolvers();
  const finishJob = job.resolve;
  console.log = () => (console.info('working'), job.promise);
  createInterface(process.stdin).on('line', async (call) => {
    const result = await Promise.try(() => eval(call)).then(String, () => 'rejected');
    console.info(call + ' => ' + result);
  });
  process.stdin.unref();
  console.info('started');`;

class Service {
  output = '';
  #calls = 0;
  readonly process: ChildProcess;

  constructor(cwd: string, env: NodeJS.Dict<string>) {
    this.process = spawn(process.execPath, ['--conditions=@switchmaster/source', 'main.mjs'], { cwd, env });
    onTestFinished(() => void this.process.kill('SIGKILL'));
    for (const stream of [this.process.stdout, this.process.stderr])
      stream?.on('data', (chunk: Buffer) => (this.output += chunk.toString()));
  }

  async untilPrinted(text: string): Promise<void> {
    await this.#until(() => this.output.includes(text));
  }

  async run(call: string): Promise<string | undefined> {
    const line = `${call} // ${++this.#calls}`;
    this.process.stdin?.write(`${line}\n`);
    await this.untilPrinted(`${line} => `);
    return this.output.split(`${line} => `)[1]?.split('\n')[0];
  }

  /** On a busy machine, a call can exceed the short timeout without an outage. */
  async complete(call: string): Promise<void> {
    await until(async () => (await this.run(call)) !== 'rejected', wait);
  }

  async exitCode(): Promise<number | null> {
    await this.#until(() => this.process.exitCode !== null);
    return this.process.exitCode;
  }

  async #until(condition: () => boolean): Promise<void> {
    await until(condition, wait).catch((cause: unknown) => {
      throw new Error(`The service has printed:\n${this.output}`, { cause });
    });
  }
}

/** `timeoutMs` replaces the page's 15 s. */
async function startService(
  library: Library,
  timeoutMs = 2000,
): Promise<{ service: Service; cluster: Cluster }> {
  const cluster = await startCluster({ replicas: 1, sentinels: 1, downAfterMs: 60_000 });
  onTestFinished(() => cluster.stop());
  const folder = await mkdtemp(join(tmpdir(), 'switchmaster-recipes-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  await symlink(join(import.meta.dirname, 'node_modules'), join(folder, 'node_modules'));
  for (const code of [...blocks, `// main.mjs\n${main}`]) {
    const [, name = '', only = library] = /^\/\/ (\w+\.mjs)(?:, for (\S+))?/.exec(code) ?? [];
    // On a busy machine, loading the sources can use up the 10 s for the startup.
    const adjusted = code.replaceAll('15_000', String(timeoutMs)).replace('10_000', String(wait.timeoutMs));
    const added = name === 'app.mjs' ? '\nexport const { port } = server.address();' : '';
    if (only === library) await writeFile(join(folder, name), adjusted + added);
  }
  const service = new Service(folder, {
    ...localVariables(cluster),
    HOST: '127.0.0.1',
    PORT: '0',
    NODE_COMPILE_CACHE: compileCache,
  });
  await service.untilPrinted('started');
  return { service, cluster };
}

const outages = {
  crashed: (cluster: Cluster) => Promise.all(cluster.nodes.map((node) => cluster.kill(node))),
  hung: (cluster: Cluster) => Promise.all(cluster.nodes.map((node) => cluster.freeze(node))),
};

const resultsInOutage = {
  "cache.wrap('answer', () => 42)": '42',
  "isAllowed('ada', 1, 60_000)": 'true',
  "sendLetter('Ada', 'order-2')": 'rejected',
  "add('stock', 1, 'delivery')": 'rejected',
  "logIn('ada')": 'rejected',
  "userOf('id')": 'rejected',
  "logOut('id')": 'rejected',
  "saveCode('ada', '123456')": 'rejected',
  "useCode('ada', '123456')": 'rejected',
  "withLock('report', () => 'ran')": 'rejected',
};

describe.each(libraries)('with %s', { timeout: 240_000 }, (library) => {
  describe.each(Object.entries(outages))('when all nodes have %s', (_, begin) => {
    test('every call ends, and so does the process', async () => {
      const { service, cluster } = await startService(library);
      await service.complete("add('stock', 1)");
      await begin(cluster);
      const calls = Object.keys(resultsInOutage).map(
        async (call) => [call, await service.run(call)] as const,
      );
      expect(Object.fromEntries(await Promise.all(calls))).toEqual(resultsInOutage);

      service.process.kill('SIGTERM');
      expect(await service.exitCode()).toBe(0);
    });

    test('the process ends although a job cannot be completed', async () => {
      const { service, cluster } = await startService(library);
      await service.complete("sendLetter('Ada', 'order-1')");
      await service.untilPrinted('working');
      await begin(cluster);
      service.process.kill('SIGTERM');
      await service.run('finishJob()');
      expect(await service.exitCode()).toBe(0);
    });
  });

  test.each([0, 1])(
    'without a replica, and with min-replicas-to-write %i, the process ends although a job is running',
    async (minReplicas) => {
      const { service, cluster } = await startService(library);
      await service.complete("sendLetter('Ada', 'order-1')");
      await service.untilPrinted('working');
      await (await cluster.master()).command('CONFIG', 'SET', 'min-replicas-to-write', minReplicas);
      for (const replica of await cluster.replicas()) await cluster.kill(replica);
      service.process.kill('SIGTERM');
      await service.run('finishJob()');
      expect(await service.exitCode()).toBe(0);
    },
  );

  test('a request gets status 503 in an outage, and 500 for another error', async () => {
    const { service, cluster } = await startService(library);
    const master = await cluster.master();
    await master.command('SET', 'visits', 'no number');
    const status = "fetch('http://127.0.0.1:' + port).then(({ status }) => status)";
    await until(async () => (await service.run(status)) === '500', wait);
    await cluster.kill(master);
    expect(await service.run(status)).toBe('503');
  });

  const timeoutMs = 8000;
  const stall = `Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ${timeoutMs + 500})`;

  test.each([
    ['runs', `setTimeout(finishJob, ${timeoutMs + 3000})`],
    ['stalls the process', `(${stall}, setTimeout(finishJob, 2000))`],
  ])(
    'without an outage, the shutdown waits for a job that %s for longer than the timeout',
    async (_, job) => {
      const { service, cluster } = await startService(library, timeoutMs);
      const master = await cluster.master();
      await service.complete("sendLetter('Ada', 'order-1')");
      await service.untilPrinted('working');
      await service.run(`void process.once('SIGTERM', () => ${job})`);
      service.process.kill('SIGTERM');
      expect(await service.exitCode()).toBe(0);
      expect(await master.command('ZCARD', 'bull:letters:completed')).toBe(1);
    },
  );
});
