// For node-redis, export './node-redis.module.js' instead.
export * from './ioredis.module.js';
