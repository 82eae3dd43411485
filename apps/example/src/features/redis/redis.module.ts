import { Module } from '@nestjs/common';
import { ConfigModule, ConfigService } from '@nestjs/config';
import { SwitchmasterModule } from '@switchmaster/nestjs';
import { ioredis } from '@switchmaster/nestjs/ioredis';

/**
 * The Redis connection for the whole application. It reads these settings:
 *
 *     REDIS_MASTER_NAME=mymaster
 *     REDIS_SENTINELS=s1:26379,s2:26379,s3:26379
 *     REDIS_PASSWORD=optional
 */
@Module({
  imports: [
    SwitchmasterModule.forRootAsync({
      imports: [ConfigModule],
      inject: [ConfigService],
      useFactory: (config: ConfigService) => ({
        name: config.getOrThrow<string>('REDIS_MASTER_NAME'),
        sentinels: config.getOrThrow<string>('REDIS_SENTINELS').split(','),
        node: { password: config.get<string>('REDIS_PASSWORD') },
        client: ioredis(),
      }),
    }),
  ],
})
export class RedisModule {}
