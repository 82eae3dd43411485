import { once } from 'node:events';
import { createResolver, isSwitchmasterError, type Resolver, type ResolverOptions } from '@switchmaster/core';
import { createServers, envVarNamesFor, foreignVariablesIn } from '@switchmaster/core/internal/cli';
import { createProxy, type Proxy, type ProxyOptions } from '@switchmaster/proxy';
import { type Command, InvalidArgumentError, Option } from 'commander';
import { addConnectionOptions, readConnectionOptions } from '../../options/connection.ts';
import { settingsFromEnvironment, type Environment } from '../../options/environment.ts';
import type { Context } from '../../terminal/context.ts';
import { UsageError } from '../../terminal/errors.ts';
import { createOutput } from '../../terminal/output.ts';
import { readCertificate, watchCertificate, type CertificateFlags } from './certificate.ts';
import { certificateRenewer, logPauses, logProxyEvents } from './log.ts';
import { isIntegerBetween, numberFlag } from '../../options/number-flag.ts';

const parseCount = numberFlag('a whole number greater than 0', isIntegerBetween(1, Infinity));

interface Options extends CertificateFlags {
  readonly listen: string;
  readonly replicas?: string;
  readonly status?: string;
  readonly socketMode?: number;
  readonly lendCredentials?: boolean;
  readonly durable?: true | number | 'all';
  readonly durableTimeoutMs?: number;
  readonly readReplicas?: boolean;
  readonly switchOn?: ResolverOptions['switchOn'];
  readonly maxClients?: number;
  readonly maxHeldBytes?: number;
  readonly waitMs?: number;
  readonly graceMs?: number;
  readonly json?: boolean;
}

const epilogue = `
Examples:
  switchmaster proxy --name mymaster --sentinel s1:26379 --listen 6379
  switchmaster proxy --replicas 6380 --status 9121
  switchmaster proxy --listen /run/switchmaster/redis.sock --lend-credentials

On SIGTERM or Ctrl-C, the proxy stops accepting clients, and closes each
connection once its in-flight commands have been answered.`;

export function registerProxy(program: Command, context: Context): void {
  const command = program
    .command('proxy')
    .description('serve a fixed address that follows the master')
    .option('--listen <address>', 'port, host:port or Unix socket for clients', '127.0.0.1:6379')
    .option('--replicas <address>', 'address for read-only clients, served by replicas')
    .option('--status <address>', 'address for /livez, /readyz and /metrics')
    .option('--socket-mode <mode>', 'permissions of Unix sockets, such as 660', parseMode)
    .option('--listen-cert <file>', 'server certificate; clients must then use TLS')
    .option('--listen-key <file>', 'private key of --listen-cert')
    .option('--listen-ca <file>', 'require client certificates signed by this CA')
    .option(
      '--lend-credentials',
      'accept clients without a password, and run their commands as --node-username',
    )
    .option(
      '--durable [replicas]',
      'acknowledge a write only when this many replicas have it: a number or "all" (1 if omitted)',
      parseReplicaCount,
    )
    .option(
      '--durable-timeout-ms <ms>',
      'how long --durable waits before it replies with IN_DOUBT (default: 10000)',
      parseCount,
    )
    .option('--read-replicas', "send reads to a replica, except for a second after the client's own write")
    .addOption(
      new Option('--switch-on <event>', 'when clients move during a failover')
        .choices(['announcement', 'promotion'])
        .default('announcement'),
    )
    .option('--max-clients <count>', 'maximum number of clients (default: 10000)', parseCount)
    .option(
      '--max-held-bytes <bytes>',
      'maximum bytes buffered for all clients while there is no master (default: 268435456)',
      parseCount,
    )
    .option('--wait-ms <ms>', 'how long a client waits for a master (default: 60000)', parseCount)
    .option(
      '--grace-ms <ms>',
      'how long to wait for in-flight commands on shutdown (default: 10000)',
      parseCount,
    )
    .option('--json', 'log one JSON object per line')
    .addHelpText('after', epilogue);
  addConnectionOptions(command).action(async (options: Options) => {
    const deployment = await readConnectionOptions(command, context, refuseDatabase);
    const settings = await proxyOptions(options);
    // Only this command has durable writes, so the others accept the variable beside sentinels.
    const { singleNode } = settingsFromEnvironment(context.env);
    await using resolver = createResolver({ ...deployment, switchOn: options.switchOn, singleNode });
    const starting = start(resolver, settings);
    const output = createOutput(context, options);
    logProxyEvents(resolver, starting, output);
    const proxy = await starting;
    const pauses = logPauses(proxy, createServers(deployment), output, context.signal);
    if (settings.tls)
      await watchCertificate(options, settings.tls, certificateRenewer(proxy, output), context.signal);
    if (!context.signal.aborted) await once(context.signal, 'abort');
    await Promise.all([proxy.close({ graceMs: options.graceMs }), pauses]);
  });
}

/** The clients of a proxy start in database 0, and would overwrite the keys there. */
function refuseDatabase(env: Environment): void {
  const own = envVarNamesFor('database').map((name) => ({ name, text: env[name] }));
  const foreign = foreignVariablesIn(env).filter(({ topic }) => topic === 'db');
  const name = [...own, ...foreign].find(({ text }) => Number(text) > 0)?.name;
  if (name !== undefined)
    throw new UsageError(
      `the proxy cannot apply ${name}. Unset it for the proxy, and select the database in each client`,
    );
}

async function proxyOptions(options: Options): Promise<ProxyOptions> {
  const { listen, replicas, status, socketMode, lendCredentials, readReplicas } = options;
  const { maxClients, maxHeldBytes, waitMs } = options;
  return {
    listen,
    replicas,
    status,
    socketMode,
    lendCredentials,
    readReplicas,
    maxClients,
    maxHeldBytes,
    waitMs,
    durable: durableOptions(options),
    tls: await readCertificate(options),
  };
}

function durableOptions({ durable, durableTimeoutMs }: Options): ProxyOptions['durable'] {
  if (durable !== undefined)
    return { replicas: durable === true ? undefined : durable, timeoutMs: durableTimeoutMs };
  if (durableTimeoutMs !== undefined) throw new UsageError('--durable-timeout-ms needs --durable');
  return undefined;
}

/** Starts the proxy. In its errors, option names are replaced with the matching command-line flags. */
async function start(resolver: Resolver, options: ProxyOptions): Promise<Proxy> {
  try {
    return await createProxy(resolver, options);
  } catch (cause) {
    if (!isSwitchmasterError(cause) || cause.code !== 'INVALID_OPTION') throw cause;
    const flag = (_: string, name: string): string =>
      name === 'tls' ? '--listen-cert' : `--${name.replaceAll(/\.(.)|([A-Z])/g, '-$1$2').toLowerCase()}`;
    throw new UsageError(cause.message.replaceAll(/`([\w.]+)`/g, flag), { cause });
  }
}

function parseReplicaCount(text: string): number | 'all' {
  if (text === 'all') return text;
  if (/^[1-9]\d*$/.test(text)) return Number(text);
  throw new InvalidArgumentError('Expected a whole number greater than 0, or "all".');
}

function parseMode(text: string): number {
  if (/^0?[0-7]{3}$/.test(text)) return Number.parseInt(text, 8);
  throw new InvalidArgumentError('Expected three octal digits, such as 660.');
}
