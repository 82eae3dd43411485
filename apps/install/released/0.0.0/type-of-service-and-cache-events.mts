import type { CacheClient } from '@switchmaster/cache-manager';
import type { FailoverStream } from '@switchmaster/core';

export const marked = (stream: FailoverStream): FailoverStream => stream.setTypeOfService(16);
export const typeOfService = (stream: FailoverStream): number => stream.getTypeOfService();

export const onConnect = (client: CacheClient, listener: () => void): unknown => client.on('connect', listener);
