import 'reflect-metadata';
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout } from 'node:timers/promises';
import { Logger } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import type { Resolver } from '@switchmaster/core';
import { getResolverToken } from '@switchmaster/nestjs';
import { sentinelTransport } from '@switchmaster/nestjs/microservices';
import { AppModule } from './app.module.js';

async function bootstrap(): Promise<void> {
  const app = await NestFactory.create(AppModule);
  app.enableShutdownHooks();
  app.connectMicroservice(sentinelTransport(app.get<Resolver>(getResolverToken())));
  const started = app
    .startAllMicroservices()
    .catch((error: unknown) => new Logger('main').warn(`Serving HTTP only: ${String(error)}`));
  // Serve HTTP even if the transport is still waiting for Redis.
  await Promise.race([started, setTimeout(2000)]);
  await app.listen(0, '127.0.0.1');
  process.send?.(((app.getHttpServer() as Server).address() as AddressInfo).port);
}

void bootstrap();
