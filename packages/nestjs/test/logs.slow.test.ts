// Each cause against each place that keeps a log. The table is here because this package depends on all the libraries.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { bundleProgram } from '@switchmaster/test-support/bundle';
import { closedPort } from '@switchmaster/test-support/closed-port';
import { loopback } from '@switchmaster/test-support/loopbacks';
import {
  eventually,
  startCluster,
  startFakeNode,
  startFakeSentinel,
  type Address,
  type FakeNode,
  type FakeSentinel,
} from '@switchmaster/testing';
import { afterAll, describe, expect, onTestFinished, test } from 'vitest';

const [app, cli, ioredisHook, nodeRedisHook] = await Promise.all([
  bundleProgram('packages/nestjs/test/programs/logging-app.ts'),
  bundleProgram('packages/cli/src/bin.ts'),
  bundleProgram('packages/ioredis/src/register/index.ts'),
  bundleProgram('packages/node-redis/src/register/index.ts'),
]);
const cluster = await startCluster({
  replicas: 0,
  sentinels: 1,
  downAfterMs: 60_000,
  sentinelUsers: ['user app on >right-secret resetchannels +@all'],
});
afterAll(() => cluster.stop());

interface Options {
  readonly sentinels?: readonly Address[] | string;
  readonly sentinel?: { readonly username: string; readonly password: string };
  readonly url?: string;
  readonly swtichOn?: string;
}

const name = 'mymaster';
const addressOf = ({ host, port }: Address): Address => ({ host, port });
const listOf = (addresses: Options['sentinels'] = []): string =>
  typeof addresses === 'string' ? addresses : addresses.map(({ host, port }) => `${host}:${port}`).join();
const appWith = (library: string, options: object): string[] => [
  app,
  library,
  JSON.stringify({ name, ...options }),
];

/** Lets the sentinels reply before the proxy listens, as a slow lookup of its host name does. */
const slowListen = `data:text/javascript,import { Server } from 'node:net';
  const { listen } = Server.prototype;
  Server.prototype.listen = function (address) { setTimeout(() => listen.call(this, address), 100); };`;

/** With a hook, the log includes the client's `error` events. */
const places = {
  // Unlike the other logs, this one does not replace the process warning.
  'the debug log': (options) =>
    start(['--disable-warning=SWITCHMASTER_EVENTS_DENIED', ...appWith('core', options)], {
      NODE_DEBUG: 'switchmaster',
    }),
  'the ioredis hook': ({ sentinels, sentinel }) => {
    const options = { sentinels, sentinelUsername: sentinel?.username, sentinelPassword: sentinel?.password };
    return start(['--import', ioredisHook, ...appWith('ioredis', options)]);
  },
  'the node-redis hook': ({ sentinels, sentinel }) => {
    const options = {
      sentinelRootNodes: sentinels,
      sentinelClientOptions: sentinel,
      passthroughClientErrorEvents: true,
    };
    return start(['--import', nodeRedisHook, ...appWith('node-redis', options)]);
  },
  Nest: (options) => start(appWith('nest', { ...options, client: false })),
  'the proxy': ({ sentinels, sentinel, url = listOf(sentinels) }) => {
    return start(['--import', slowListen, cli, 'proxy', '--name', name, '--sentinel', url, '--listen', '0'], {
      SWITCHMASTER_SENTINEL_USERNAME: sentinel?.username,
      SWITCHMASTER_SENTINEL_PASSWORD: sentinel?.password,
    });
  },
} satisfies Record<string, (options: Options) => () => string>;
type Place = keyof typeof places;

interface Fakes {
  readonly master: FakeNode;
  readonly sentinel: FakeSentinel;
}

interface Cause {
  readonly title: string;
  readonly setUp: (fakes: Fakes) => Options;
  /** Runs once the application has started. */
  readonly fault?: (fakes: Fakes) => Promise<void>;
  readonly logs: RegExp;
  readonly omits?: RegExp;
  /** The places that log something else. `false`: the cause cannot occur there. */
  readonly except?: Partial<Record<Place, RegExp | false>>;
}

const sentinels = cluster.sentinels.map(addressOf);
const dead = { host: '127.0.0.1', port: closedPort };
const started = /^started| switch 127/m;
const noHooks = { 'the ioredis hook': false, 'the node-redis hook': false } as const;

const causes: readonly Cause[] = [
  {
    title: 'a wrong sentinel password',
    setUp: () => ({ sentinels, sentinel: { username: 'app', password: 'wrong-secret' } }),
    logs: /WRONGPASS/,
  },
  {
    title: 'a master that is dead at startup',
    setUp({ sentinel }) {
      sentinel.master = dead;
      return { sentinels: [addressOf(sentinel)] };
    },
    logs: /ECONNREFUSED/,
  },
  {
    title: 'a master that dies',
    setUp: ({ sentinel }) => ({ sentinels: [addressOf(sentinel)] }),
    fault: ({ master }) => master.close(),
    logs: /it is unavailable/,
  },
  {
    title: 'a denied SUBSCRIBE',
    setUp: () => ({ sentinels, sentinel: { username: 'app', password: 'right-secret' } }),
    fault: async () => {},
    logs: /denied SUBSCRIBE: .* may be lost\. Grant/,
    omits: /SUBSCRIBE.*\n[^]*SUBSCRIBE/,
  },
  {
    title: 'a replica that is dead at startup',
    setUp({ sentinel, master }) {
      // Replicas are polled while a sentinel is missing.
      Object.assign(sentinel, { replicas: [dead], others: [dead] });
      master.delay('ROLE', 100);
      return { sentinels: [addressOf(sentinel)] };
    },
    logs: started,
    omits: /MASTER_UNREACHABLE|it is unavailable/,
  },
  {
    title: "redis:// with a sentinel's port",
    setUp: () => ({ url: `redis://${listOf(sentinels)}` }),
    logs: /is a sentinel, not a Redis node\. Use a `redis\+sentinel:\/\/` URL/,
    except: { ...noHooks, 'the proxy': started },
  },
  {
    title: 'sentinels as a string',
    setUp: () => ({ sentinels: listOf(sentinels) }),
    logs: started,
    except: {
      'the ioredis hook': /`sentinels`: expected an array of \{ host, port \}, got a string/,
      'the node-redis hook': /follows the master 'mymaster', sentinels 127/,
    },
  },
  {
    title: 'a misspelt option',
    setUp: () => ({ sentinels, swtichOn: 'promotion' }),
    logs: /did you mean `switchOn`\?.*valid options/,
    except: { ...noHooks, 'the proxy': false },
  },
];

describe.each(causes)('$title', ({ setUp, fault, logs, omits, except = {} }) => {
  test.each((Object.keys(places) as Place[]).filter((place) => except[place] !== false))(
    'in %s',
    async (place) => {
      await using master = await startFakeNode({ host: loopback });
      await using sentinel = await startFakeSentinel({ master });
      const log = places[place](setUp({ master, sentinel }));
      const untilLogged = (line: RegExp) =>
        eventually(() => expect(log()).toMatch(line), { timeoutMs: 40_000 });
      if (fault) await untilLogged(started).then(() => fault({ master, sentinel }));
      await untilLogged(except[place] || logs);
      expect(omits?.exec(log())?.[0]).toBeUndefined();
      expect(log()).not.toMatch(/-secret|switchmaster.*(is not a function|Cannot read)/i);
    },
  );
});

/** Runs Node.js until the test ends. Returns a function that reads its output so far. */
function start(args: readonly string[], env: NodeJS.ProcessEnv = {}): () => string {
  const child = spawn(process.execPath, args, { env: { ...process.env, NO_COLOR: '1', ...env } });
  const exited = once(child, 'exit');
  onTestFinished(async () => {
    child.kill('SIGKILL');
    await exited;
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (chunk: Buffer) => (output += chunk.toString()));
  return () => output;
}
