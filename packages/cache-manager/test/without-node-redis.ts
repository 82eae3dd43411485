import { vi } from 'vitest';

const adapter = '@switchmaster/node-redis';

/** Runs `open` as if node-redis were not installed, so the store falls back to ioredis. */
export async function withoutNodeRedis<Store>(open: () => Promise<Store>): Promise<Store> {
  vi.doMock(adapter, () => {
    throw new Error('not installed');
  });
  try {
    return await open();
  } finally {
    vi.doUnmock(adapter);
  }
}
