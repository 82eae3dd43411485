import type { LookupFunction, Socket } from 'node:net';
import { startFakeNode, until, type Address, type FakeNode } from '@switchmaster/testing';
import { onTestFinished } from 'vitest';
import { isSameNode } from '../../src/connection/connection-follower.ts';
import { createResolver, type ConnectOptions, type Resolver, type ResolverOptions } from '../../src/index.ts';
import { addressOnly, fastIntervals, loopback, Recorder, within } from '../support/index.ts';

/* Fake nodes without Sentinel, which share a port and have a host name whose records a test controls. */

/** Starts a node on another loopback address. Its run ID is `runId`, and its replication ID is `history`. */
export async function startNode(
  number: number,
  port: number,
  { runId = String(number), history = 'shared' }: { runId?: string; history?: string } = {},
): Promise<FakeNode> {
  const node = await startFakeNode({ host: loopback.replace(/\d+$/, String(number)), port });
  onTestFinished(() => node.close());
  node.reply('info', () => {
    const info = `run_id:${runId}\r\nmaster_replid:${history}\r\nmaster_repl_offset:${node.offset}\r\n`;
    return `$${info.length}\r\n${info}\r\n`;
  });
  return node;
}

/** Unlike `demote()`, this leaves the connections open, as `REPLICAOF` does. */
export function replicate(replica: FakeNode, master: Address): void {
  replica.role = 'replica';
  replica.master = addressOnly(master);
}

export class NamedNodes {
  /** What the name resolves to. Without a record, the lookup fails temporarily. */
  records: readonly Address[];
  readonly name: Address;
  readonly resolver: Resolver;
  readonly seen: Recorder;
  #lookups = 0;

  constructor(
    records: readonly [Address, ...Address[]],
    options: Omit<ResolverOptions, 'sentinels'> & { nodes?: (Address | string)[] } = {},
  ) {
    this.records = records;
    this.name = { host: 'cache.test', port: records[0].port };
    const lookup: LookupFunction = (_name, _options, callback) => {
      this.#lookups += 1;
      callback(
        this.records.length > 0 ? null : Object.assign(new Error('no reply'), { code: 'EAI_AGAIN' }),
        this.records.map(({ host }) => ({ address: host, family: 4 })),
      );
    };
    const defaults = { ...fastIntervals, refreshIntervalMs: 20, nodes: [this.name], node: { lookup } };
    this.resolver = createResolver({ ...defaults, ...options });
    this.seen = new Recorder(this.resolver);
    onTestFinished(() => this.resolver.close());
  }

  async connect(options: ConnectOptions = {}): Promise<Socket> {
    const socket = await this.resolver.connect({ ...options, ...within(20_000) });
    onTestFinished(() => void socket.destroy());
    return socket.on('error', () => {}).resume();
  }

  /** Waits until the resolver has acted on a poll that began after this call. */
  async afterPoll(): Promise<void> {
    const count = this.#lookups + 3;
    await until(() => this.#lookups >= count, { timeoutMs: 20_000 });
  }

  async usesMaster(master: Address): Promise<void> {
    await until(
      () => {
        const { topology } = this.resolver;
        return topology.phase === 'following' && topology.verified && isSameNode(topology.master, master);
      },
      { timeoutMs: 20_000 },
    );
  }
}
