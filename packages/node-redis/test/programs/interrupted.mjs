// Clients of both libraries lose their connection during a BLPOP.
import { Redis } from 'ioredis';
import { createSentinel } from 'redis';

const { name, sentinels, master } = JSON.parse(process.env.REDIS_OPTIONS);
const admin = new Redis(master);
const resending = new Redis({ name, sentinels }).on('error', () => {});
const rejecting = resending.duplicate({ autoResendUnfulfilledCommands: false }).on('error', () => {});
const sentinel = await createSentinel({ name, sentinelRootNodes: sentinels }).connect();

const key = 'secret-key';
const replies = Promise.allSettled([
  resending.blpop(key, 0),
  rejecting.blpop(key, 0),
  sentinel.blPop(key, 0),
]);
let blocked = [];
while (blocked.length < 3)
  blocked = (await admin.client('LIST')).match(/(?<=^id=)\d+(?=.*cmd=blpop)/gm) ?? [];
for (const id of blocked) await admin.client('KILL', 'ID', id);
await admin.rpush(key, 'secret-value', 'secret-value');
await replies;

for (const client of [admin, resending, rejecting]) client.disconnect();
await sentinel.destroy();
process.disconnect();
