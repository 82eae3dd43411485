// oxlint-disable unicorn/no-process-exit -- The subject of this program.
import { Redis } from 'ioredis';
import { createRedis } from '../../src/index.ts';
import { register } from '../../src/register/index.ts';

/* Appends 1, 2 and 3 to a list, and ends in the same tick. */

const [kind, ending = '', name = '', port] = process.argv.slice(2);
const deployment = { name, sentinels: [{ host: '127.0.0.1', port: Number(port) }] };
const write = (): void => [1, 2, 3].forEach((item) => void redis.rpush(`${kind} ${ending}`, item));
const stall = (): void => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 200);
const raise = (): void => void process.kill(process.pid, 'SIGTERM');

function writeAndExit(): void {
  write();
  process.exit();
}

if (ending === 'in an earlier exit listener') process.once('exit', writeAndExit);
if (kind === 'hook') register(Redis);
const redis = kind === 'createRedis' ? createRedis(deployment) : new Redis(deployment);
// After several commands in one tick, even the first write of the next tick is buffered.
await Promise.all([redis.ping(), redis.ping()]);

const endings: Record<string, () => unknown> = {
  'before exit()': writeAndExit,
  'in an earlier exit listener': () => process.exit(),
  'in a later exit listener': () => process.once('exit', write).exit(),
  'in a handler of uncaught exceptions'() {
    process.once('uncaughtException', writeAndExit);
    setImmediate(() => {
      throw new Error('A bug');
    });
  },
  'after an event-loop stall'() {
    stall();
    writeAndExit();
  },
  'before the signal is raised again'() {
    process.once('SIGTERM', () => {
      write();
      raise();
    });
    raise();
  },
  'before the listener is removed, after an event-loop stall'() {
    const onSignal = (): void => {
      stall();
      write();
      process.off('SIGTERM', onSignal);
      raise();
    };
    process.on('SIGTERM', onSignal);
    raise();
  },
  'while a reply is being delivered'() {
    redis.stream.once('data', writeAndExit);
    return redis.ping();
  },
};
await endings[ending]?.();
