import { Inject, Injectable, type OnModuleDestroy } from '@nestjs/common';
import type { Response } from 'express';
import type { PageMessage, Snapshot } from './messages.ts';
import { PageEvents } from './page-events.ts';

/** A page that falls this far behind is disconnected. It reconnects and gets a new snapshot. */
const maxBufferedBytes = 4 * 1024 * 1024;
const retryMs = 500;

/** Sends all messages to each open page, as Server-Sent Events. */
@Injectable()
export class EventStream implements OnModuleDestroy {
  readonly #events: PageEvents;
  readonly #pages = new Set<Response>();
  #id = 0;

  constructor(@Inject(PageEvents) events: PageEvents) {
    this.#events = events;
  }

  /** Sends a snapshot and then all messages, until the page is closed. */
  open(page: Response, snapshot: () => Snapshot): void {
    page.writeHead(200, { 'content-type': 'text/event-stream', 'cache-control': 'no-store' });
    page.write(`retry: ${retryMs}\n\n`);
    this.#send(page, snapshot());
    const unsubscribe = this.#events.subscribe((update) => this.#send(page, update));
    this.#pages.add(page);
    page.on('close', () => {
      unsubscribe();
      this.#pages.delete(page);
    });
  }

  onModuleDestroy(): void {
    for (const page of this.#pages) page.end();
  }

  #send(page: Response, message: PageMessage): void {
    this.#id += 1;
    page.write(`id: ${this.#id}\ndata: ${JSON.stringify(message)}\n\n`);
    if (page.writableLength > maxBufferedBytes) page.destroy();
  }
}
