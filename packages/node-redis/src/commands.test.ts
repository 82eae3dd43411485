import { ScanCursors } from '@switchmaster/core';
import { ResolverLease } from '@switchmaster/core/adapter';
import { expect, it } from 'vitest';
import { mendCommands } from './commands.ts';
import { written, type Writer } from './late.ts';
import { Repeats } from './repeat.ts';
import type { Chunk } from './socket.ts';

class WatchError extends Error {}

/** Nobody acquires it, so that it connects to nobody. */
const lease = new ResolverLease({ name: 'mymaster', sentinels: ['127.0.0.1:1'] });

/** Writes each command when it is told to, to the connection that it has by then. */
class Client {
  readonly _self: Client = this;
  readonly isOpen = true;
  readonly isReady = true;
  readonly sent: string[] = [];
  connection: Connection = new Connection(6379);
  readonly #waiting: (() => void)[] = [];

  constructor() {
    const repeats = new Repeats(this, { loss: undefined }, lease, { which: 'blocking' }, 'master');
    mendCommands(this, { errors: { WatchError }, repeats });
  }

  on(): void {}
  off(): void {}

  sendCommand(args: readonly Chunk[]): Promise<unknown> {
    return this.#give(args);
  }

  async #give(args: readonly Chunk[]): Promise<unknown> {
    await new Promise<void>((resolve) => this.#waiting.push(resolve));
    const text = args.map((part) => String(written(part, this.connection))).join(' ');
    this.sent.push(text);
    return text.includes('SCAN') ? ['17', []] : 'OK';
  }

  async _executePipeline(commands: readonly { args: readonly Chunk[] }[]): Promise<unknown> {
    return await Promise.all(commands.map(({ args }) => this.#give(args)));
  }

  async _executeMulti(commands: readonly { args: readonly Chunk[] }[]): Promise<unknown> {
    return await Promise.all(commands.map(({ args }) => this.#give(args)));
  }

  write(): void {
    for (const next of this.#waiting.splice(0)) next();
  }

  reconnect(port: number): void {
    this.connection = new Connection(port);
  }
}

class Connection implements Writer {
  readonly cursors: ScanCursors;
  isDiscarded = false;

  constructor(remotePort: number) {
    this.cursors = new ScanCursors({ remoteAddress: '127.0.0.1', remotePort });
  }

  beginPipeline(): void {}

  endBatch(): void {}

  discardTransaction(): void {
    this.isDiscarded = true;
  }
}

const set = [{ args: ['SET', 'key', 'value'] }];

it('a transaction is run on the connection that watches its keys, and discarded on any other', async () => {
  const client = new Client();
  for (const moves of [false, true, false]) {
    const watching = client.sendCommand(['WATCH', 'key']);
    client.write();
    await watching;
    const run = client['_executeMulti'](set).catch((error: unknown) => error);
    if (moves) client.reconnect(6380);
    client.write();
    expect((await run) instanceof WatchError).toBe(moves);
    expect(client.connection.isDiscarded).toBe(moves);
    client.reconnect(6380);
  }
});

it('a transaction that watches nothing, or nothing more, goes on elsewhere', async () => {
  const client = new Client();
  for (const name of ['WATCH', 'UNWATCH']) void client.sendCommand([name, 'key']);
  client.write();
  const run = client['_executeMulti'](set);
  client.reconnect(6380);
  client.write();
  await expect(run).resolves.toEqual(['OK']);
});

type Send = (client: Client, args: readonly Chunk[]) => Promise<unknown>;

it.each<[name: string, send: Send]>([
  ['sendCommand', (client, args) => client.sendCommand(args)],
  ['a pipeline', (client, args) => client['_executePipeline']([{ args }])],
])('a scan by %s goes on with its server, and begins again at another one', async (_, send) => {
  const client = new Client();
  const next = async (cursor: string): Promise<string> => {
    const answer = send(client, ['HSCAN', 'key', cursor, 'COUNT', '10']);
    client.write();
    return String(((await answer) as unknown[]).flat()[0]);
  };
  let cursor = await next(await next('0'));
  client.reconnect(6380);
  cursor = await next(cursor);
  await next(cursor);
  // A cursor has as many digits on the wire as the program gave.
  expect(client.sent.map((text) => Number(text.split(' ')[2]))).toEqual([0, 17, 0, 17]);
});
