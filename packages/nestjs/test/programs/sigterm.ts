// A service that Nest's own signal handler shuts down. The argument selects what else it does.
import type { Redis } from 'ioredis';
import { getRedisToken, SwitchmasterModule } from '../../src/index.ts';
import { ioredis } from '../../src/ioredis/index.ts';
import { start } from '../applications.ts';

const [variant = '', ...sentinels] = process.argv.slice(2);
const options = { client: ioredis(), shutdownTimeoutMs: 100, startupTimeoutMs: 20_000 };
const { app } = await start([SwitchmasterModule.forRoot({ name: 'mymaster', sentinels, ...options })]);
app.enableShutdownHooks();
const keepAlive = setInterval(() => {}, 1000);

let signals = 0;
if (variant.includes('handler'))
  process.on('SIGTERM', () => {
    if (++signals < 2) return;
    process.exitCode = 3;
    clearInterval(keepAlive);
  });
if (variant.includes('command')) void app.get<Redis>(getRedisToken()).blpop('queue', 0);
process.kill(process.pid, 'SIGTERM');
