import { CACHE_MANAGER } from '@nestjs/cache-manager';
import { Controller, Delete, Get, Inject } from '@nestjs/common';

/** The methods that cache-manager 5, 6 and 7 share. */
interface Cache {
  wrap(key: string, compute: () => Promise<number>): Promise<number>;
  del(key: string): Promise<unknown>;
}

/** Responds with the number of cache misses so far. */
@Controller('cache')
export class CacheController {
  private misses = 0;

  constructor(@Inject(CACHE_MANAGER) private readonly cache: Cache) {}

  @Get()
  read(): Promise<number> {
    return this.cache.wrap('calls', async () => ++this.misses);
  }

  @Delete()
  async delete(): Promise<void> {
    await this.cache.del('calls');
  }
}
