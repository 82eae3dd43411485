import { createResolver, createSentinelSet, type Resolver, type SentinelSet } from '@switchmaster/core';
import { isFullRun } from '@switchmaster/test-support/test-level';
import type {
  ConformanceClient,
  ConformanceHarness,
  ConformanceOptions,
} from '@switchmaster/testing/conformance';
import * as redis from 'redis';
import * as redis5 from 'redis5';
import { createFollowing } from '../src/following.ts';
import type { Library } from '../src/library.ts';

export type Client = ReturnType<typeof redis.createClient>;

export const libraries: [name: string, library: Library][] = [
  ['node-redis 6', redis],
  ['node-redis 5', redis5],
];

interface Chain {
  addCommand(args: readonly string[]): unknown;
  exec(): Promise<readonly unknown[]>;
  execAsPipeline(): Promise<readonly unknown[]>;
}

/** Both majors by the newer one's type: what the suite calls, they have in common. */
export function follow(
  library: Library,
  ...args: [source: Parameters<typeof createFollowing>[1], options?: object]
): Client {
  return createFollowing(library, ...args) as Client;
}

/** What the adapter is proven with once is not played again for each further client, unless all is asked for. */
export const options: ConformanceOptions = {
  scenarios: isFullRun ? 'all' : 'brief',
  capabilities: { inFlight: 'rejected', refused: 'rejected' },
  report: (figures) =>
    process.env['SWITCHMASTER_FIGURES'] && process.stdout.write(`${JSON.stringify(figures)}\n`),
};

/** An outage lasts as long as the sentinels need, and on a busy machine that is more than the 5 s of node-redis 6. */
const commandOptions = { timeout: 60_000 };

/** `more` is for clients of the master. */
export function harness(
  name: string,
  library: Library,
  more: object = {},
): ConformanceHarness<Resolver, SentinelSet> {
  return {
    name,
    createResolver,
    createSentinelSet,
    connect: async (resolver, { role }) => {
      const own = role === 'master' ? more : {};
      return wrap(follow(library, resolver, { role, commandOptions, ...own }));
    },
  };
}

function wrap(client: Client): ConformanceClient {
  // With a listener it goes on trying until it is ended; then this rejects.
  client.on('error', () => {});
  client.connect().catch(() => {});
  // Of each command added, the type of a transaction would be another.
  const chain = (commands: readonly (readonly string[])[]): Chain => {
    const multi = client.multi() as unknown as Chain;
    for (const command of commands) multi.addCommand(command);
    return multi;
  };
  return {
    command: (...args) => client.sendCommand(args),
    pipeline: (commands) => chain(commands).execAsPipeline(),
    multi: (commands) => chain(commands).exec(),
    subscribe: (channel, onMessage) => client.subscribe(channel, onMessage),
    duplicate: async () => wrap(client.duplicate()),
    isEnded: () => !client.isOpen,
    close: () => client.close(),
    destroy: () => {
      // In version 5 it throws if there is nothing to end.
      if (client.isOpen) client.destroy();
    },
  };
}
