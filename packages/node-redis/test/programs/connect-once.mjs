// A plain node-redis program as an ES module that connects and exits.
import redis from 'redis';

const sentinel = await redis.createSentinel(JSON.parse(process.env.REDIS_OPTIONS)).connect();
await sentinel.close();
process.disconnect();
