import { Injectable } from '@nestjs/common';

export interface Quote {
  readonly id: string;
  /** Incremented by each update. */
  readonly version: number;
}

/** Stands in for a database that is too slow to query on every request. */
@Injectable()
export class QuotesService {
  private readonly versions = new Map<string, number>();

  find(id: string): Quote {
    return { id, version: this.versions.get(id) ?? 0 };
  }

  update(id: string): Quote {
    const version = this.find(id).version + 1;
    this.versions.set(id, version);
    return { id, version };
  }
}
