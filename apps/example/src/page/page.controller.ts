import { Body, Controller, Get, HttpCode, Inject, NotFoundException, Param, Post, Res } from '@nestjs/common';
import type { Response } from 'express';
import { FaultService } from '../cluster/fault-service.ts';
import { LoadGenerator } from '../load/load-generator.ts';
import { EventStream } from './event-stream.ts';
import type { FaultReport, LaneState, Snapshot } from './messages.ts';
import { parseLaneRequest } from './requests.ts';
import { Snapshots } from './snapshots.ts';

/** The HTTP API of the page. See messages.ts for the payloads. */
@Controller('api')
export class PageController {
  readonly #snapshots: Snapshots;
  readonly #stream: EventStream;
  readonly #faults: FaultService;
  readonly #load: LoadGenerator;

  constructor(
    @Inject(Snapshots) snapshots: Snapshots,
    @Inject(EventStream) stream: EventStream,
    @Inject(FaultService) faults: FaultService,
    @Inject(LoadGenerator) load: LoadGenerator,
  ) {
    this.#snapshots = snapshots;
    this.#stream = stream;
    this.#faults = faults;
    this.#load = load;
  }

  @Get('events')
  events(@Res() response: Response): void {
    this.#stream.open(response, () => this.#snapshots.take());
  }

  @Get('state')
  state(): Snapshot {
    return this.#snapshots.take();
  }

  @Post('faults/:fault')
  @HttpCode(200)
  async fault(@Param('fault') fault: string): Promise<FaultReport> {
    return await this.#faults.run(fault);
  }

  @Post('lanes/:lane')
  @HttpCode(200)
  lane(@Param('lane') name: string, @Body() body: unknown): LaneState {
    const runner = this.#load.runners.find(({ info }) => info.name === name);
    const names = this.#load.runners.map(({ info }) => info.name).join(', ');
    if (!runner) throw new NotFoundException(`Unknown lane '${name}'. Expected one of ${names}.`);
    return this.#load.change(runner, parseLaneRequest(body));
  }
}
