// A service that shuts down as soon as it has started. The first argument is a sentinel, and the others select what it does.
import timers from 'node:timers';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import { moduleOf, start } from '../applications.ts';

const sentinels = [JSON.parse(process.argv[2] ?? '') as { host: string; port: number }];
const has = (argument: string): boolean => process.argv.includes(argument);
const print = (line: string): void => void process.stdout.write(`${line}\n`);

if (has('hang')) {
  // Shortens the time that the hooks get. The module reads the timer when it is loaded.
  const { setTimeout } = timers;
  Object.assign(timers, {
    setTimeout: (run: () => void, ms: number) => setTimeout(run, ms === 30_000 ? 1 : ms),
  });
}
const { getRedisToken, SwitchmasterModule } = await import('../../src/index.ts');
const { ioredis } = await import('../../src/ioredis/index.ts');

function plainModule(connectionName: string): ReturnType<typeof moduleOf> {
  const redis = new Redis({ name: 'mymaster', sentinels }).on('error', () => {});
  const useValue = Object.assign(redis, { onApplicationShutdown: () => redis.disconnect() });
  return { ...moduleOf({ providers: [{ provide: getRedisToken(connectionName), useValue }] }), global: true };
}

function ourModule(connectionName: string): ReturnType<typeof moduleOf> {
  const client = ioredis({ maxRetriesPerRequest: null });
  const shutdownTimeoutMs = has('poll') ? 20_000 : 100;
  const options = { connectionName, client, startup: 'background', shutdownTimeoutMs } as const;
  return SwitchmasterModule.forRoot({ name: 'mymaster', sentinels, commandTimeoutMs: 20_000, ...options });
}

async function onApplicationShutdown(): Promise<void> {
  // Only the module closes its client before this hook has finished.
  if (has('outage') && !has('plain')) await Promise.allSettled(clients.map((redis) => redis.ping()));
  if (has('bug')) void Promise.reject(new Error('bug'));
  // oxlint-disable-next-line typescript/prefer-promise-reject-errors -- Node.js wraps such a reason
  if (has('string')) void Promise.reject('bug');
  await sleep(has('hang') ? 2000 : 1);
  print('hook');
  if (has('poll')) void writeSlowly(app.get<Redis>(getRedisToken('second')));
}

async function poll(redis: Redis): Promise<never> {
  for (;;) await redis.lpop('jobs');
}

async function writeSlowly(redis: Redis): Promise<void> {
  await Promise.all([redis.blpop('nothing', 0.5), redis.set('last', 1)]);
  print('stored');
}

function addListeners(): void {
  if (has('listener')) process.once('unhandledRejection', () => print('listener'));
  if (has('catch')) process.on('uncaughtException', (error) => print(`caught ${error.name}`));
  if (has('vitest'))
    process.on('unhandledRejection', () => {
      if (process.listenerCount('unhandledRejection') === 1) process.exitCode = 2;
    });
}

function shutDownBySignal(): void {
  app.enableShutdownHooks();
  const keepAlive = setInterval(() => {}, 1000);
  let signals = 0;
  if (has('handler'))
    process.on('SIGTERM', () => {
      if (++signals < 2) return;
      process.exitCode = 3;
      clearInterval(keepAlive);
    });
  process.kill(process.pid, 'SIGTERM');
}

async function close(): Promise<void> {
  await app.close();
  if (has('job')) throw new Error('Connection is closed.');
  await Promise.allSettled(commands);
  await sleep(1);
  print('cleanup');
  // oxlint-disable-next-line unicorn/no-process-exit -- jobs often end like this
  if (has('exit')) process.exit(0);
}

const names = has('two') ? ['first', 'second'] : ['first'];
const { app } = await start(names.map(has('plain') ? plainModule : ourModule), {
  providers: [{ provide: 'hook', useValue: { onApplicationShutdown } }],
});
const clients = names.map((name) => app.get<Redis>(getRedisToken(name)));
if (!has('outage')) await Promise.all(clients.map((redis) => redis.ping()));
const commands = has('blpop') ? clients.map((redis) => redis.blpop('jobs', 0)) : [];
for (const command of commands) void command.then(String);
if (has('poll')) void poll(app.get<Redis>(getRedisToken('first')));
addListeners();
if (has('signal')) shutDownBySignal();
else void close();
