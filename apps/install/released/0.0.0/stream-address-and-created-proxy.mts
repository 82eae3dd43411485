// Programs that use the exported types in annotations.
import type { DurableWriteOptions, FailoverStream, StreamAddress } from '@switchmaster/core';
import type { CreatedProxy, Proxy } from '@switchmaster/proxy';

export const durable: DurableWriteOptions = { replicas: 'all', timeoutMs: 500 };

export const addressOf = (stream: FailoverStream): StreamAddress | undefined => stream.address;
export const ports = (address: StreamAddress): number[] => [address.port, address().port];

export const cut = (proxy: CreatedProxy): number => proxy.stats.cut;
export const clients = (proxy: Proxy): number | undefined => proxy.stats?.clients;
export const renew = (proxy: CreatedProxy, cert: string, key: string): void => proxy.setSecureContext({ cert, key });
