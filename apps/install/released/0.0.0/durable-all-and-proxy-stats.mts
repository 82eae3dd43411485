// Programs that use the exported types in annotations.
import type { DurableOptions } from '@switchmaster/core';
import type { Proxy } from '@switchmaster/proxy';

export const durable: DurableOptions = { replicas: 'all' };

export const cut = (proxy: Proxy): number => proxy.stats.cut;
