import { readdirSync } from 'node:fs';
import { getQueueToken } from '@nestjs/bullmq';
import type { INestApplication, ModuleMetadata } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { register } from '@prometheus-io/client';
import type { Queue } from 'bullmq';
import { type Mock, onTestFinished, vi } from 'vitest';
import { AppModule } from '../src/app.module.js';
import { RedisModule } from '../src/redis/index.js';
import { RedisIoAdapter } from '../src/redis/socket-io.adapter.js';

/** The tests run with each Redis module that you have kept. */
export const libraries = readdirSync(new URL('../src/redis', import.meta.url))
  .filter((file) => file.endsWith('.module.ts'))
  .map((file) => file.replace('.module.ts', ''));

export interface Service {
  app: INestApplication;
  url: string;
  queue: Queue;
  logError: Mock<(error: unknown) => void>;
  get(path: string): Promise<Response>;
  put(path: string, body: object): Promise<Response>;
}

/** Starts an instance of the service, which closes when the test ends. */
export async function startService(
  library: string,
  { imports = [], providers = [] }: ModuleMetadata = {},
): Promise<Service> {
  // The cache prints a warning in each outage.
  const warnings = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => warnings.mockRestore());

  const logError = vi.fn<(error: unknown) => void>();
  const wiring = (await import(`../src/redis/${library}.module.ts`)) as { RedisModule: typeof RedisModule };
  const module = await Test.createTestingModule({ imports: [AppModule, ...imports], providers })
    .overrideModule(RedisModule)
    .useModule(wiring.RedisModule)
    .setLogger({ log() {}, warn() {}, error: logError })
    .compile();
  const app = module.createNestApplication();
  onTestFinished(async () => {
    await app.close();
    register.clear();
  });
  app.useWebSocketAdapter(new RedisIoAdapter(app));
  await app.listen(0, '127.0.0.1');

  const url = await app.getUrl();
  const headers = { 'Content-Type': 'application/json' };
  return {
    app,
    url,
    queue: app.get<Queue>(getQueueToken('orders-producer')),
    logError,
    get: (path) => fetch(url + path),
    put: (path, body) => fetch(url + path, { method: 'PUT', headers, body: JSON.stringify(body) }),
  };
}
