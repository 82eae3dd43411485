import { createLegacyStore, createStore, type CacheClient, type StoreOptions } from '@switchmaster/cache-manager';

declare const options: StoreOptions;
const legacy = createLegacyStore({ ...options, keyPrefixSeparator: ':', throwOnErrors: true }).create();

export const client: CacheClient = legacy.client ?? (await legacy.getClient());
export const isDeleted: boolean = await legacy.deleteByPattern('user:*');
export const pong: string = await createStore(options).store.client.ping();
