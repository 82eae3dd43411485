import { createResolver, createSentinelSet, type Resolver, type SentinelSet } from '@switchmaster/core';
import { isFullRun } from '@switchmaster/test-support/test-level';
import type {
  ConformanceClient,
  ConformanceHarness,
  ConformanceOptions,
} from '@switchmaster/testing/conformance';
import * as redis from 'redis';
import * as redis5 from 'redis5';
import { createFailoverClient, createFailoverPool } from '../src/create-client.ts';
import type { Library } from '../src/library.ts';

export type Client = ReturnType<typeof redis.createClient>;
export type Pool = ReturnType<typeof redis.createClientPool>;

export const libraries: [name: string, library: Library][] = [
  ['node-redis 6', redis],
  ['node-redis 5', redis5],
];

/** As in versions 5.0 to 5.8. */
export function withoutPause(library: typeof redis5): Library {
  return {
    ...library,
    createClient: (options: unknown) => {
      const client = library.createClient(options as never);
      const { _self: self } = client as unknown as { readonly _self: object };
      Object.assign(self, {
        _pause: undefined,
        _unpause: undefined,
      });
      return client;
    },
  };
}

interface Chain {
  addCommand(args: readonly string[]): unknown;
  exec(): Promise<readonly unknown[]>;
  execAsPipeline(): Promise<readonly unknown[]>;
}

/** Clients of both versions are typed as version 6. */
export function createTestClient(
  library: Library,
  ...args: [source: Parameters<typeof createFailoverClient>[1], options?: object]
): Client {
  return createFailoverClient(library, ...args) as unknown as Client;
}

export function createTestPool(
  library: Library,
  ...args: [source: Parameters<typeof createFailoverPool>[1], options?: object, poolOptions?: object]
): Pool {
  return createFailoverPool(library, ...args) as unknown as Pool;
}

/** Prints measurements if `SWITCHMASTER_FIGURES` is set. No test asserts them. */
export function report(stats: object): void {
  if (process.env['SWITCHMASTER_FIGURES']) process.stdout.write(`${JSON.stringify(stats)}\n`);
}

/** By default only `conformance-6-ports.test.ts` runs more than the brief set of scenarios. */
export const options: ConformanceOptions = {
  scenarios: isFullRun ? 'all' : 'brief',
  capabilities: { inFlight: 'rejected', refused: 'resent' },
  report,
};

/** On a busy machine an outage can exceed the default command timeout of node-redis 6, which is 5 s. */
const commandOptions = { timeout: 60_000 };

/** `masterOptions` apply only to clients of the master. */
export function harness(
  name: string,
  library: Library,
  masterOptions: object = {},
): ConformanceHarness<Resolver, SentinelSet> {
  return {
    name,
    createResolver,
    createSentinelSet,
    connect: async (resolver, { role }) => {
      const own = role === 'master' ? masterOptions : {};
      return wrap(createTestClient(library, resolver, { role, commandOptions, ...own }));
    },
    async connectWithTimeouts(resolver) {
      const client = createTestClient(library, resolver, { commandOptions });
      return {
        ...wrap(client),
        commandWithTimeout: (timeoutMs, ...args) =>
          client.sendCommand(args, { abortSignal: AbortSignal.timeout(timeoutMs) }),
      };
    },
  };
}

/** The ways in which an application changes the password of a node-redis client. */
export function rotations(library: Library): ConformanceHarness['rotations'] {
  return {
    'options.password': async (deployment, credentials) => {
      const client = createTestClient(library, deployment, { ...credentials, commandOptions });
      const setPassword = (password: string): void => void Object.assign(client.options ?? {}, { password });
      return { ...wrap(client), setPassword };
    },
    'auth()': async (deployment, credentials) => {
      const client = createTestClient(library, deployment, { ...credentials, commandOptions });
      const setPassword = async (password: string): Promise<void> =>
        void (await client.auth({ ...credentials, password }));
      return { ...wrap(client), setPassword };
    },
    credentialsProvider: async (deployment, credentials) => {
      let current = credentials;
      const credentialsProvider = { type: 'async-credentials-provider', credentials: async () => current };
      const client = createTestClient(library, deployment, { credentialsProvider, commandOptions });
      return { ...wrap(client), setPassword: (password) => void (current = { ...credentials, password }) };
    },
  };
}

function wrap(client: Client): ConformanceClient {
  // With an error listener, `connect()` retries until the client is closed, and then rejects.
  client.on('error', () => {});
  client.connect().catch(() => {});
  // node-redis gives a transaction another type after each added command.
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
    destroy: () => client.destroy(),
  };
}
