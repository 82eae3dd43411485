import { CACHE_MANAGER } from '@nestjs/cache-manager';
import {
  Controller,
  Delete,
  Get,
  Header,
  Inject,
  Logger,
  type BeforeApplicationShutdown,
} from '@nestjs/common';

/** The methods that cache-manager 5, 6 and 7 share. */
interface Cache {
  wrap(key: string, compute: () => Promise<number>): Promise<number>;
  del(key: string): Promise<unknown>;
}

/** Responds with the number of cache misses so far. */
@Controller('cache')
export class CacheController implements BeforeApplicationShutdown {
  private misses = 0;
  private resumeRequest = (): void => {};

  constructor(@Inject(CACHE_MANAGER) private readonly cache: Cache) {}

  @Get()
  read(): Promise<number> {
    return this.cache.wrap('calls', async () => ++this.misses);
  }

  @Delete()
  async delete(): Promise<void> {
    await this.cache.del('calls');
  }

  /** A request that is still running when every `onModuleDestroy()` has finished. */
  @Delete('at-shutdown')
  @Header('Connection', 'close')
  async deleteAtShutdown(): Promise<object> {
    new Logger('CacheController').log('Waiting for the shutdown');
    await new Promise<void>((resolve) => (this.resumeRequest = resolve));
    await this.delete();
    return {};
  }

  beforeApplicationShutdown(): void {
    this.resumeRequest();
  }
}
