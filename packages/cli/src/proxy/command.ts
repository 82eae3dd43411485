import { once } from 'node:events';
import type { TlsOptions } from 'node:tls';
import { isSwitchmasterError } from '@switchmaster/core';
import { createProxy, type Proxy, type ProxyOptions } from '@switchmaster/proxy';
import { type Command, InvalidArgumentError } from 'commander';
import {
  addConnectionOptions,
  readConnectionOptions,
  type ConnectionOptions,
} from '../connection-options.ts';
import type { Context } from '../context.ts';
import { UsageError } from '../errors.ts';
import { createOutput } from '../output.ts';
import { readText } from '../text-file.ts';
import { logProxyEvents } from './log.ts';

interface Options {
  readonly listen: string;
  readonly replicas?: string;
  readonly status?: string;
  readonly listenCert?: string;
  readonly listenKey?: string;
  readonly listenCa?: string;
  readonly lendCredentials?: boolean;
  readonly maxClients?: number;
  readonly maxHeldBytes?: number;
  readonly waitMs?: number;
  readonly graceMs?: number;
  readonly json?: boolean;
}

const epilogue = `
Examples:
  switchmaster proxy --name mymaster --sentinel s1:26379 --listen 127.0.0.1:6379
  switchmaster proxy --replicas 6380 --status 9121
  switchmaster proxy --listen /run/switchmaster/redis.sock --lend-credentials

At SIGTERM or Ctrl-C the proxy accepts no new client, and closes each client as soon as it has its answers.`;

export function registerProxy(program: Command, context: Context): void {
  const command = program
    .command('proxy')
    .description('one address that always leads to the master, for clients of every language')
    .option('--listen <address>', 'port, host:port or unix socket for clients', '127.0.0.1:6379')
    .option('--replicas <address>', 'address for clients that only read')
    .option('--status <address>', 'address for /livez, /readyz and /metrics')
    .option('--listen-cert <file>', 'certificate to show to clients, who then speak TLS')
    .option('--listen-key <file>', 'its private key')
    .option('--listen-ca <file>', 'clients must show a certificate of this authority')
    .option('--lend-credentials', 'clients need no password, and have the rights of --node-username')
    .option('--max-clients <count>', 'refuse further clients (default: 10000)', toCount)
    .option(
      '--max-held-bytes <bytes>',
      'how many bytes of all clients may wait for a master (default: 268435456)',
      toCount,
    )
    .option('--wait-ms <ms>', 'how long a client waits for a master (default: 60000)', toCount)
    .option(
      '--grace-ms <ms>',
      'how long the proxy waits for open answers when it ends (default: 10000)',
      toCount,
    )
    .option('--json', 'one object a line on stdout')
    .addHelpText('after', epilogue);
  addConnectionOptions(command).action(async (options: Options) => {
    const deployment = await readConnectionOptions(command, context);
    const proxy = await start(deployment, await proxyOptions(options));
    logProxyEvents(proxy, createOutput(context, options));
    await untilAborted(context.signal);
    await proxy.close({ graceMs: options.graceMs });
  });
}

async function proxyOptions(options: Options): Promise<ProxyOptions> {
  const { listen, replicas, status, lendCredentials, maxClients, maxHeldBytes, waitMs } = options;
  const others = { listen, replicas, status, lendCredentials, maxClients, maxHeldBytes, waitMs };
  const { listenCert, listenKey, listenCa } = options;
  const files = { cert: listenCert, key: listenKey, ca: listenCa };
  const given = Object.entries(files).filter(([, file]) => file !== undefined);
  if (given.length === 0) return others;
  if (listenCert === undefined || listenKey === undefined)
    throw new UsageError('expected --listen-cert and --listen-key together');
  const texts = given.map(
    async ([name, file = '']) => [name, await readText(file, `--listen-${name}`)] as const,
  );
  const tls: TlsOptions = Object.fromEntries(await Promise.all(texts));
  return { ...others, tls: { ...tls, requestCert: listenCa !== undefined } };
}

/** The options of a proxy are named as the flags are. */
async function start(deployment: ConnectionOptions, options: ProxyOptions): Promise<Proxy> {
  try {
    return await createProxy(deployment, options);
  } catch (cause) {
    if (!isSwitchmasterError(cause) || cause.code !== 'INVALID_OPTION') throw cause;
    const flag = (_: string, name: string): string =>
      name === 'tls'
        ? '--listen-cert'
        : `--${name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
    throw new UsageError(cause.message.replaceAll(/`(\w+)`/g, flag), { cause });
  }
}

async function untilAborted(signal: AbortSignal): Promise<void> {
  if (!signal.aborted) await once(signal, 'abort');
}

function toCount(text: string): number {
  const count = Number(text);
  if (/^\d+$/.test(text) && count > 0) return count;
  throw new InvalidArgumentError('Expected a whole number greater than 0.');
}
