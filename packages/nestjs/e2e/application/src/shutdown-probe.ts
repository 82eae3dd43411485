import { Inject, Injectable, Logger, type OnApplicationShutdown } from '@nestjs/common';
import { SwitchmasterService } from '@switchmaster/nestjs';

/** Shows that the client is still open during the shutdown hooks of other modules, whose order differs between Nest majors. */
@Injectable()
export class ShutdownProbe implements OnApplicationShutdown {
  constructor(@Inject(SwitchmasterService) private readonly redis: SwitchmasterService) {}

  async onApplicationShutdown(): Promise<void> {
    const reply = await this.redis.getClient<{ ping(): Promise<string> }>().ping().catch(String);
    new Logger('ShutdownProbe').log(`PING at shutdown: ${reply}`);
  }
}
