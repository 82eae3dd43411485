// A plain ioredis program in CommonJS that writes one key and exits.
const { Redis } = require(process.env.LIBRARY);

const redis = new Redis(JSON.parse(process.env.REDIS_OPTIONS));
redis
  .set('key', 'value')
  .then((reply) => {
    process.send(reply);
    return redis.quit();
  })
  .finally(() => process.disconnect());
