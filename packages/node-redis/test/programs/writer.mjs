// An application of plain node-redis that writes keys one by one. On the message 'count' it reports the number of
// acknowledged writes, and waits for the next message.
import { once } from 'node:events';
import { createSentinel } from 'redis';

const redis = createSentinel(JSON.parse(process.env.REDIS_OPTIONS));
await redis.on('error', () => {}).connect();
let acknowledged = 0;
const requests = [];
process.on('message', (message) => message === 'count' && requests.push(message));
for (let order = 'go on'; order !== 'stop'; [order] = await once(process, 'message')) {
  let isWritten = false;
  while (!isWritten || requests.length === 0) {
    isWritten = await redis.set(`node-redis:${acknowledged}`, '').then(Boolean, () => false);
    if (isWritten) acknowledged += 1;
  }
  requests.shift();
  process.send(acknowledged);
}
await redis.close();
process.disconnect();
