import { Injectable } from '@nestjs/common';
import { InjectRedis } from '@switchmaster/nestjs';
import type { Redis } from 'ioredis';

/** Stores settings in Redis. The injected client is a standard ioredis client that follows the master. */
@Injectable()
export class SettingsService {
  constructor(@InjectRedis() private readonly redis: Redis) {}

  get(name: string): Promise<string | null> {
    return this.redis.get(name);
  }

  async set(name: string, value: string): Promise<void> {
    await this.redis.set(name, value);
  }
}
