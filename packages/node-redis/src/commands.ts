import { durableOf, type Durable } from './durable.ts';
import { giveCommand, givePipeline, giveTransaction, type Batch, type Commanding } from './give.ts';
import { late, type Writer } from './late.ts';
import { isSpecial } from './names.ts';
import { untilReady, type Connecting } from './ready.ts';
import { readsOf, type Reads } from './reads.ts';
import { Page } from './scan.ts';
import { repeatsOf, type Repeats } from './repeat.ts';
import type { Chunk } from './socket.ts';
import { Watch } from './watch.ts';

/** `redis`, or `@redis/client`, as far as it is used. */
export interface Errors {
  readonly WatchError: new (message: string) => Error;
}

const errorsOf: unique symbol = Symbol('switchmaster.errors');
const watchOf: unique symbol = Symbol('switchmaster.watch');

/** The parts that switchmaster adds to a client. */
export interface Parts {
  readonly errors: Errors;
  readonly repeats: Repeats;
  readonly durable?: Durable | undefined;
  readonly reads?: Reads | undefined;
}

interface Mended extends Commanding, Connecting {
  readonly _self: Mended;
  readonly _commandOptions?: object | undefined;
  readonly [errorsOf]: Errors;
  readonly [repeatsOf]: Repeats;
  readonly [readsOf]: Reads | undefined;
  /** For the next transaction. */
  [watchOf]?: Watch | undefined;
}

/**
 * A command may leave on a later connection than it was given on, and so to another server. Three kinds need care:
 *
 * - A scan begins again there: see {@link Page}.
 * - A transaction fails if an earlier connection watched its keys: see {@link Watch}.
 * - A pipeline is written whole: see {@link Writer.beginPipeline}.
 */
export function mendCommands(client: object, { errors, repeats, durable, reads }: Parts): void {
  const { _self: self } = client as Commanding;
  const parts = { [errorsOf]: errors, [repeatsOf]: repeats, [durableOf]: durable, [readsOf]: reads };
  Object.assign(self, parts, mended);
}

/** In place of the client's own methods; functions that all clients share. */
const mended = {
  sendCommand(this: Mended, args: readonly Chunk[], options?: object): Promise<unknown> {
    const reads = this[readsOf];
    if (!reads) return sendOne(this, args, options);
    const reader = reads.readerFor(args);
    const { _commandOptions: own } = this;
    if (reader) return reader.sendCommand(args, { ...own, ...options });
    return reads.given(args, sendOne(this, args, options));
  },

  _executePipeline(this: Mended, commands: Batch, ...more: readonly unknown[]): Promise<unknown> {
    const reply = sendPipeline(this, commands, ...more);
    return this[readsOf]?.givenAll(commands, reply) ?? reply;
  },

  _executeMulti(this: Mended, commands: Batch, ...more: readonly unknown[]): Promise<unknown> {
    this[readsOf]?.readerFor(['EXEC']);
    const reply = sendTransaction(this, commands, ...more);
    return this[readsOf]?.givenAll(commands, reply) ?? reply;
  },
};

function sendOne(client: Mended, args: readonly Chunk[], options?: object): Promise<unknown> {
  const repeats = client[repeatsOf];
  if (isSpecial(args)) return repeats.command(args, (again) => special(client, again, options));
  if (repeats.isAll) return repeats.run(() => giveCommand(client, args, options));
  return giveCommand(client, args, options);
}

function sendPipeline(client: Mended, commands: Batch, ...more: readonly unknown[]): Promise<unknown> {
  const begin = (writer: Writer): void => writer.beginPipeline(commands.length);
  const run = (): Promise<unknown> =>
    paged(commands, (all) => givePipeline(client, begunBy(all, begin), ...more));
  return client[repeatsOf].isAll ? client[repeatsOf].run(run) : run();
}

function sendTransaction(client: Mended, commands: Batch, ...more: readonly unknown[]): Promise<unknown> {
  const { _self: self } = client;
  const watch = self[watchOf];
  self[watchOf] = undefined;
  if (watch) return watched(client, watch, commands, ...more);
  const run = (): Promise<unknown> => paged(commands, (all) => giveTransaction(client, all, ...more));
  return self[repeatsOf].isAll ? self[repeatsOf].run(run) : run();
}

const isWatch = /^WATCH$/i;
const isUnwatch = /^UNWATCH$/i;

async function special(client: Mended, args: readonly Chunk[], options?: object): Promise<unknown> {
  const { _self: self } = client;
  const name = String(args[0]);
  const page = Page.of(args);
  if (page) return page.answered(await giveCommand(client, page.args, options));
  if (isUnwatch.test(name)) self[watchOf] = undefined;
  if (!isWatch.test(name)) return await giveCommand(client, args, options);
  const watch = (self[watchOf] ??= new Watch());
  const reply = await giveCommand(client, watch.command(args), options);
  // Until the client is ready, node-redis would ascribe the `WATCH` to the previous connection.
  if (!self.isReady) await untilReady(self);
  return reply;
}

/** Such a transaction is never repeated: nobody would watch its keys. */
async function watched(
  client: Mended,
  watch: Watch,
  commands: Batch,
  ...more: readonly unknown[]
): Promise<unknown> {
  const { _self: self } = client;
  let isWritten = false;
  let isDiscarded = false;
  const begin = (writer: Writer): void => {
    isWritten = true;
    isDiscarded = !watch.isOn(writer);
    if (isDiscarded) writer.discardTransaction();
  };
  try {
    const replies = await paged(commands, (all) => giveTransaction(client, begunBy(all, begin), ...more));
    if (!isDiscarded) return replies;
  } catch (error) {
    // node-redis has refused the transaction. Its keys must not stay watched for the next transaction.
    if (!isWritten) giveCommand(self, ['UNWATCH']).catch(() => {});
    throw error;
  }
  // The words of node-redis for a client that has reconnected before `exec()`.
  throw new self[errorsOf].WatchError('Client reconnected after WATCH');
}

/** Calls `begin` when the first of these commands is written. */
function begunBy(commands: Batch, begin: (writer: Writer) => void): Batch {
  const [first, ...others] = commands;
  if (!first) return commands;
  // The name stays a text, by which commands are told apart.
  const at = Math.min(1, first.args.length - 1);
  const mark = late(first.args[at] ?? '', (writer, part) => {
    begin(writer);
    return part;
  });
  return [{ ...first, args: first.args.with(at, mark) }, ...others];
}

/** Gives the commands to `execute`, and treats each scan among them as a {@link Page}. */
async function paged(commands: Batch, execute: (commands: Batch) => Promise<unknown>): Promise<unknown> {
  const pages = commands.map(({ args }) => Page.of(args));
  if (!pages.some(Boolean)) return await execute(commands);
  const replies = await execute(
    commands.map((command, i) => ({ ...command, args: pages[i]?.args ?? command.args })),
  );
  if (!Array.isArray(replies)) return replies;
  return replies.map((reply: unknown, i) => pages[i]?.answered(reply) ?? reply);
}
