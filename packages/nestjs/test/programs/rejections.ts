// Rejects promises during a shutdown. The arguments select what else the application does.
import { setImmediate } from 'node:timers/promises';
import timers from 'node:timers';

const has = (argument: string): boolean => process.argv.includes(argument);
const print = (line: string): void => void process.stdout.write(`${line}\n`);

if (has('skipped')) {
  const { setTimeout } = timers;
  Object.assign(timers, { setTimeout: (callback: () => void) => setTimeout(callback, 1) });
}
const { delayRejections, isClosedError } = await import('../../src/connection/unhandled-rejections.ts');

if (has('listener')) process.once('unhandledRejection', (reason) => print(`listener: ${String(reason)}`));
if (has('catch')) process.on('uncaughtException', (error, origin) => print(`${origin}: ${error.name}`));
// Two applications shut down at once.
const stops = has('plain') ? [] : [delayRejections(() => false), delayRejections(isClosedError)];
const close = (): Promise<unknown> => Promise.all(stops.map((stop) => stop()));

if (has('job')) await close();
if (has('unrelated')) void Promise.reject(new Error('unrelated'));
// oxlint-disable-next-line typescript/prefer-promise-reject-errors -- Node.js wraps such a reason
if (has('string')) void Promise.reject('unrelated');
if (has('closed')) void Promise.reject(new Error('Connection is closed.'));
await setImmediate();
print('hooks finished');
// A hook has thrown, so Nest skips the module's hook, and something else keeps the process alive.
if (has('skipped')) setTimeout(() => print('still running'), 10_000);
else await close();
// oxlint-disable-next-line unicorn/no-process-exit -- jobs often end like this
if (has('exit')) process.exit(0);
