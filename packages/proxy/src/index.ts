export { startHealthServer, type HealthServer, type HealthSource } from './health/server.ts';
export type { BoundAddress, ListenAddress, ProxyOptions } from './options.ts';
export { createProxy, type CloseOptions, type CreatedProxy, type Proxy } from './proxy.ts';
export type { ProxyStats } from './stats.ts';
