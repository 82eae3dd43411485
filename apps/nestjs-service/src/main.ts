import { NestFactory } from '@nestjs/core';
import { AppModule } from './app.module.js';
import { RedisIoAdapter } from './redis/socket-io.adapter.js';

const app = await NestFactory.create(AppModule);
app.useWebSocketAdapter(new RedisIoAdapter(app));
app.enableShutdownHooks(); // closes the worker and the connections on SIGTERM

const { HOST = '127.0.0.1', PORT = '3000' } = process.env;
await app.listen(PORT, HOST);
