import { CACHE_MANAGER } from '@nestjs/cache-manager';
import { Body, Controller, Get, Inject, NotFoundException, Param, ParseFloatPipe, Put } from '@nestjs/common';
import type { Cache } from 'cache-manager';

@Controller('prices')
export class PricesController {
  /** Replace this with your database. */
  private readonly database = new Map([['tea', 3]]);

  constructor(@Inject(CACHE_MANAGER) private readonly cache: Cache) {}

  /** In an outage, the cache misses, so the price comes from the database. */
  @Get(':item')
  async find(@Param('item') item: string) {
    const price = await this.cache.wrap(`price:${item}`, () => this.database.get(item));
    if (price === undefined) throw new NotFoundException();
    return { item, price };
  }

  /** In an outage, `set()` waits for Redis for up to 60 s. To reply sooner, use `del()`. */
  @Put(':item')
  async update(@Param('item') item: string, @Body('price', ParseFloatPipe) price: number) {
    this.database.set(item, price);
    await this.cache.set(`price:${item}`, price);
  }
}
