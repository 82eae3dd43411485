import type { SituationName } from './situations.ts';
import type { Start } from './workload.ts';

export interface Library {
  readonly name: string;
  /** Only the application's process loads the libraries. */
  readonly load: () => Promise<Start>;
  /** The situations in which, as the manual says, any client can lose the items that are under way. */
  readonly losesIn?: readonly SituationName[];
}

export const libraries: readonly Library[] = [
  { name: 'BullMQ 5 with options', load: async () => (await import('./workloads/bullmq.ts')).v5WithOptions },
  { name: 'BullMQ 5 with a client', load: async () => (await import('./workloads/bullmq.ts')).v5WithClient },
  { name: 'BullMQ 6 with options', load: async () => (await import('./workloads/bullmq.ts')).v6WithOptions },
  { name: 'BullMQ 6 with a client', load: async () => (await import('./workloads/bullmq.ts')).v6WithClient },
  { name: 'Bull', load: async () => (await import('./workloads/bull.ts')).start },
  {
    name: '@socket.io/redis-adapter',
    load: async () => (await import('./workloads/socket-io.ts')).withPubSub,
    // The publisher may reconnect before the subscriber.
    losesIn: ['a connection reset', 'a reset that loses replies', 'a frozen process', 'a crash', 'a hang'],
  },
  {
    name: '@socket.io/redis-streams-adapter',
    load: async () => (await import('./workloads/socket-io.ts')).withStreams,
  },
  { name: 'redis-semaphore', load: async () => (await import('./workloads/redis-semaphore.ts')).start },
  { name: 'redlock', load: async () => (await import('./workloads/redlock.ts')).start },
  { name: 'Bottleneck', load: async () => (await import('./workloads/bottleneck.ts')).start },
  {
    name: 'rate-limiter-flexible',
    load: async () => (await import('./workloads/rate-limiter-flexible.ts')).start,
  },
  { name: 'connect-redis', load: async () => (await import('./workloads/connect-redis.ts')).start },
  { name: 'cache-manager', load: async () => (await import('./workloads/caches.ts')).cacheManager },
  { name: 'Cacheable 2', load: async () => (await import('./workloads/caches.ts')).cacheable2 },
  { name: 'Cacheable 3', load: async () => (await import('./workloads/caches.ts')).cacheable3 },
  { name: 'Cacheable 4', load: async () => (await import('./workloads/caches.ts')).cacheable4 },
];
