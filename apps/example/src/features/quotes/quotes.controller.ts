import { CACHE_MANAGER, type Cache, CacheInterceptor } from '@nestjs/cache-manager';
import { Controller, Get, Inject, Param, Put, UseInterceptors } from '@nestjs/common';
import { type Quote, QuotesService } from './quotes.service.ts';

/** Reads are cached, and an update invalidates its cache entry. */
@Controller('quotes')
export class QuotesController {
  constructor(
    @Inject(QuotesService) private readonly quotes: QuotesService,
    @Inject(CACHE_MANAGER) private readonly cache: Cache,
  ) {}

  @Get(':id')
  @UseInterceptors(CacheInterceptor)
  find(@Param('id') id: string): Quote {
    return this.quotes.find(id);
  }

  @Put(':id')
  async update(@Param('id') id: string): Promise<Quote> {
    const quote = this.quotes.update(id);
    await this.cache.del(`/quotes/${id}`);
    return quote;
  }
}
