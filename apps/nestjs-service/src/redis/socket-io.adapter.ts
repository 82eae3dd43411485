import type { INestApplication } from '@nestjs/common';
import { IoAdapter } from '@nestjs/platform-socket.io';
import { createAdapter } from '@socket.io/redis-adapter';
import { SwitchmasterService } from '@switchmaster/nestjs';
import type { Server, ServerOptions } from 'socket.io';

/** Delivers socket.io's events to the clients of all instances. A crash can lose or repeat an event. */
export class RedisIoAdapter extends IoAdapter {
  constructor(private readonly app: INestApplication) {
    super(app);
  }

  override createIOServer(port: number, options?: Partial<ServerOptions>): Server {
    const redis = this.app.get(SwitchmasterService);
    const publisher = redis.getClient({ client: 'publisher' });
    const subscriber = redis.getClient({ client: 'subscriber' });
    return super.createIOServer(port, options).adapter(createAdapter(publisher, subscriber));
  }
}
