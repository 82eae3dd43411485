// Starts an application for each driver, and shuts them down when stdin ends. A hook sends commands without handling them.
import { once } from 'node:events';
import { setImmediate } from 'node:timers/promises';
import type { Resolver } from '@switchmaster/core';
import { eventually } from '@switchmaster/testing';
import { getRedisToken, getResolverToken, SwitchmasterModule } from '../../src/index.ts';
import { LogCollector, moduleOf, start } from '../applications.ts';
import { libraries, pool, type Library } from '../libraries.ts';

const sentinels = process.argv.slice(2);
const print = (line: string): void => void process.stdout.write(`${line}\n`);

async function shutdownHook(library: Library, client: object): Promise<void> {
  const outcomes: string[] = [];
  // The first commands wait until the module closes the client, and the others find it closed.
  while (outcomes.length < 2) {
    void library.increment(client, 'key').then(String);
    // A pool has no subscriptions.
    void (client as { unsubscribe?(channel: string): Promise<unknown> }).unsubscribe?.('news');
    const [awaited] = await Promise.allSettled([library.ping(client)]);
    outcomes.push(awaited.status);
  }
  print(`${library.name}: awaited commands are ${outcomes.join(', ')}`);
  void Promise.reject(new Error('unrelated'));
  await setImmediate();
}

async function startWith(library: Library): Promise<() => Promise<void>> {
  const options = { client: library.driver(), shutdownTimeoutMs: 100, startupTimeoutMs: 20_000 };
  const hook = {
    provide: 'hook',
    inject: [getRedisToken()],
    useFactory: (client: object) => ({ onApplicationShutdown: () => shutdownHook(library, client) }),
  };
  const imports = [SwitchmasterModule.forRoot({ name: 'mymaster', sentinels, ...options })];
  const { app } = await start([moduleOf({ imports, providers: [hook] })]);
  return async () => {
    const resolver = app.get<Resolver>(getResolverToken());
    await eventually(() => !resolver.topology.verified, { timeoutMs: 20_000 });
    const logger = new LogCollector();
    app.useLogger(logger);
    void library.increment(app.get(getRedisToken()), 'key');
    await app.close();
    const wasLogged = logger.all.some((line) => line.includes('A command failed during shutdown'));
    print(`${library.name}: closed, and logged ${wasLogged}`);
  };
}

process.on('unhandledRejection', (reason) => print(`unhandled: ${(reason as Error).message}`));
const shutdowns = await Promise.all([...libraries, pool].map(startWith));
print('started');
await once(process.stdin.resume(), 'end');
for (const shutDown of shutdowns) await shutDown();
await setImmediate();
void Promise.reject(new Error('Connection is closed.'));
