export type { BoundAddress, ListenAddress, ProxyOptions } from './options.ts';
export { createProxy, type CloseOptions, type Proxy } from './proxy.ts';
export type { ProxyStats } from './stats.ts';
