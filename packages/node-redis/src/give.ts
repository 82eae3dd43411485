import { isWrite } from '@switchmaster/core/adapter';
import { durableOf, type Durable } from './durable.ts';
import { gateOf, type Gate } from './gate.ts';
import { nameOf, readName } from './names.ts';
import { ownOf } from './own.ts';
import type { Chunk } from './socket.ts';

export interface Command {
  readonly args: readonly Chunk[];
}

export type Batch = readonly Command[];

/**
 * The members of a client that this file uses. Each command goes through one of these methods, all of which are
 * node-redis' own.
 */
export interface Commanding {
  readonly _self: Commanding;
  readonly [durableOf]?: Durable | undefined;
  readonly [gateOf]?: Pick<Gate, 'given'>;
  readonly sendCommand: Give<readonly Chunk[]>;
  readonly _executePipeline: Give<Batch>;
  readonly _executeMulti: Give<Batch>;
}

type Give<What> = (this: Commanding, what: What, ...more: readonly unknown[]) => Promise<unknown>;

/** Gives node-redis a command, and resolves with its reply. With {@link Durable}, a write is confirmed first. */
export function giveCommand(client: Commanding, args: readonly Chunk[], options?: object): Promise<unknown> {
  const { sendCommand: send } = ownOf(client);
  client[gateOf]?.given(args);
  const durable = client[durableOf];
  if (!durable) return send.call(client, args, options);
  const { small: name, isSlowWrite } = readName(args[0]);
  if (isSlowWrite) return durable.afterwards(name, send.call(client, args, options));
  const turn = durable.begin(name);
  const reply = send.call(client, args, options);
  return turn ? turn.confirmed(name, reply) : reply;
}

/** The same for a pipeline, which is confirmed as a whole. */
export function givePipeline(
  client: Commanding,
  commands: Batch,
  ...more: readonly unknown[]
): Promise<unknown> {
  const { _executePipeline: execute } = ownOf(client);
  for (const { args } of commands) client[gateOf]?.given(args);
  const durable = client[durableOf];
  const write = durable && commands.map(({ args }) => nameOf(args)).find(isWrite);
  const turn = write && durable.begin(write);
  const reply = execute.call(client, commands, ...more);
  return turn ? turn.confirmed(write, reply) : reply;
}

/** The same for a transaction. */
export function giveTransaction(
  client: Commanding,
  commands: Batch,
  ...more: readonly unknown[]
): Promise<unknown> {
  const { _executeMulti: execute } = ownOf(client);
  for (const args of [['MULTI'], ...commands.map((command) => command.args), ['EXEC']])
    client[gateOf]?.given(args);
  const turn = client[durableOf]?.begin('exec');
  const reply = execute.call(client, commands, ...more);
  return turn ? turn.confirmed('exec', reply) : reply;
}
