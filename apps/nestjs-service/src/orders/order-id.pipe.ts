import { type ArgumentMetadata, BadRequestException, Injectable, ParseIntPipe } from '@nestjs/common';

/** `ParseIntPipe` rounds a large ID, which would give two orders the same one. */
@Injectable()
export class OrderIdPipe extends ParseIntPipe {
  override async transform(value: string, metadata: ArgumentMetadata): Promise<number> {
    const id = await super.transform(value, metadata);
    if (Number.isSafeInteger(id)) return id as number;
    throw new BadRequestException(`id must be at most ${Number.MAX_SAFE_INTEGER}`);
  }
}
