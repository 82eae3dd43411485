// A plain ioredis program as an ES module that writes one key and exits.
const { Redis } = await import(process.env.LIBRARY);

const redis = new Redis(JSON.parse(process.env.REDIS_OPTIONS));
process.send(await redis.set('key', 'value'));
await redis.quit();
process.disconnect();
