/* oxlint-disable typescript/consistent-type-imports -- dependency injection needs the classes at run time */
import { Controller, Get, Inject, Param } from '@nestjs/common';
import { ClientProxy, MessagePattern, Payload } from '@nestjs/microservices';
import { timeout, type Observable } from 'rxjs';

/** Sends requests to itself, through Redis. */
@Controller('doubles')
export class DoublerController {
  constructor(@Inject('DOUBLER') private readonly doubler: ClientProxy) {}

  @Get(':number')
  request(@Param('number') number: string): Observable<number> {
    return this.doubler.send<number>('double', Number(number)).pipe(timeout(3000));
  }

  @MessagePattern('double')
  double(@Payload() number: number): number {
    return 2 * number;
  }
}
