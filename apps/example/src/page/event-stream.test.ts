import { PassThrough } from 'node:stream';
import type { Response } from 'express';
import { expect, test } from 'vitest';
import { EventStream } from './event-stream.ts';
import type { SentinelEventMessage, Snapshot } from './messages.ts';
import { PageEvents } from './page-events.ts';

/** The part of a response that the stream uses. */
class Page extends PassThrough {
  writeHead(): this {
    return this;
  }
}

const update = (message: string): SentinelEventMessage =>
  ({ type: 'sentinel-event', message }) as SentinelEventMessage;

function open(): { events: PageEvents; stream: EventStream; page: Page } {
  const events = new PageEvents();
  const stream = new EventStream(events);
  const page = new Page();
  stream.open(page as unknown as Response, () => ({ type: 'snapshot' }) as Snapshot);
  return { events, stream, page };
}

test('a page gets a snapshot and then updates, until the application shuts down', async () => {
  const { events, stream, page } = open();
  events.publish(update('7'));
  stream.onModuleDestroy();
  const text = Buffer.concat(await page.toArray()).toString();
  expect(text.split('\n\n').slice(1, 3)).toEqual([
    'id: 1\ndata: {"type":"snapshot"}',
    'id: 2\ndata: {"type":"sentinel-event","message":"7"}',
  ]);
});

test('a page that stops reading is disconnected before its buffer grows too large', () => {
  const { events, page } = open();
  const large = update('x'.repeat(100_000));
  let published = 0;
  while (!page.destroyed && published < 100) {
    events.publish(large);
    published += 1;
  }
  expect(page.destroyed).toBe(true);
  expect(published).toBeLessThan(50);
});
