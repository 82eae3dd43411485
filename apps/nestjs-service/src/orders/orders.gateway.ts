import { WebSocketGateway, WebSocketServer } from '@nestjs/websockets';
import type { Server } from 'socket.io';
import type { Order } from './orders.service.js';

@WebSocketGateway()
export class OrdersGateway {
  @WebSocketServer() private readonly server!: Server;

  announceShipment(order: Order): void {
    this.server.emit('shipped', order);
  }
}
