// A plain ioredis program that writes keys in a loop. On the message `count`, it reports how many writes were
// acknowledged and waits for the next message.
import { once } from 'node:events';
import { Redis } from 'ioredis';

const redis = new Redis(JSON.parse(process.env.REDIS_OPTIONS));
redis.on('error', () => {});
let acknowledged = 0;
const requests = [];
process.on('message', (message) => message === 'count' && requests.push(message));
for (let command = 'continue'; command !== 'stop'; [command] = await once(process, 'message')) {
  let isWritten = false;
  while (!isWritten || requests.length === 0) {
    isWritten = await redis.set(`ioredis:${acknowledged}`, '').then(Boolean, () => false);
    if (isWritten) acknowledged += 1;
  }
  requests.shift();
  process.send(acknowledged);
}
await redis.quit();
process.disconnect();
