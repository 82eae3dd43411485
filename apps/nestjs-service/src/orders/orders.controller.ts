import { BadRequestException, Body, Controller, Get, NotFoundException, Param, Put } from '@nestjs/common';
import { OrderIdPipe } from './order-id.pipe.js';
import { OrdersService } from './orders.service.js';

@Controller('orders')
export class OrdersController {
  constructor(private readonly orders: OrdersService) {}

  /** The caller chooses the ID, so that it can repeat a request that has failed. */
  @Put(':id')
  async place(@Param('id', OrderIdPipe) id: number, @Body('item') item: unknown) {
    if (typeof item !== 'string') throw new BadRequestException('item must be a string');
    await this.orders.place({ id, item });
  }

  @Get(':id')
  async find(@Param('id', OrderIdPipe) id: number) {
    const order = await this.orders.find(id);
    if (!order) throw new NotFoundException();
    return order;
  }
}
