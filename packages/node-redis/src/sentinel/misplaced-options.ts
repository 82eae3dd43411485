import { SwitchmasterError, type ResolverOptions } from '@switchmaster/core';
import {
  checkMisplacedOptions,
  checkUnusedUrl,
  failoverOptionNames,
  hookOptionNames,
  pickFailoverOptions,
  pickHookOptions,
  warnIgnoredOnce,
} from '@switchmaster/core/internal';
import { certificatesIn } from '../unapplied-options.ts';
import { isFailoverOption, type SentinelOptions, type ServerClientOptions } from './options.ts';

/**
 * Checks all options that a sentinel object would ignore.
 *
 * @throws SwitchmasterError `INVALID_OPTION` unless a warning is enough.
 */
export function checkIgnoredOptions(options: SentinelOptions, isHook: boolean): void {
  const { name, sentinelRootNodes: sentinels, nodeClientOptions, sentinelClientOptions } = options;
  const tlsOf = (server: ServerClientOptions | undefined): ResolverOptions['node'] => ({
    tls: Boolean(server?.socket?.tls),
  });
  const resolver = {
    name,
    sentinels,
    node: tlsOf(nodeClientOptions),
    sentinel: tlsOf(sentinelClientOptions),
  };
  const failover = isHook ? pickHookOptions(options) : pickFailoverOptions(options);
  checkLevels(options);
  checkTlsIsChosen(options);
  checkUrl(options);
  checkSentinelOptions(options, { ...resolver, ...failover }, isHook ? hookOptionNames : failoverOptionNames);
  warnOfSocketOptions(options);
}

function fix(name: string): string {
  if (name === 'node' || name === 'sentinel')
    return `Use \`${name}ClientOptions\`, with TLS in its \`socket\`.`;
  return isFailoverOption(name)
    ? 'Move it to the top level of createSentinel(), beside `name`.'
    : 'createSentinel() does not take it. Use createClient(), and pass it in the first argument.';
}

/**
 * Checks the resolver options that a sentinel object does not apply. `resolver` has those that it does.
 *
 * @throws SwitchmasterError `INVALID_OPTION` unless a warning is enough.
 */
export function checkSentinelOptions(
  options: Partial<SentinelOptions>,
  resolver: ResolverOptions,
  ownNames: readonly string[] = failoverOptionNames,
): void {
  const { nodeClientOptions, sentinelClientOptions } = options;
  // The resolver gets the credentials through a function.
  const inEffect = {
    ...resolver,
    node: { ...loginOf(nodeClientOptions), tls: resolver.node?.tls },
    sentinel: { ...loginOf(sentinelClientOptions), tls: resolver.sentinel?.tls },
  };
  // `prefer` reaches the stream of each client, but the replica pool chooses its own replicas.
  const readsReplicas = Boolean(({ ...nodeClientOptions, ...options } as Reads).readReplicas);
  const applied = ['name', 'url', ...(readsReplicas ? ['prefer'] : [])];
  checkMisplacedOptions(options, inEffect, { applied: [...applied, ...ownNames], fix });
  checkMisplacedOptions(nodeClientOptions, inEffect, { applied, fix });
  checkMisplacedOptions(sentinelClientOptions, inEffect, { applied: ['name'], fix });
}

/**
 * Checks the client options that a sentinel object reads only at the other level.
 *
 * @throws SwitchmasterError `INVALID_OPTION` for TLS, credentials or a key prefix that would be ignored.
 */
function checkLevels(options: SentinelOptions & ServerClientOptions): void {
  const { nodeClientOptions: node, sentinelClientOptions: sentinel } = options;
  const names: string[] = (['username', 'password', 'credentialsProvider'] as const).filter(
    (name) =>
      options[name] &&
      ![node?.[name], sentinel?.[name], name === 'username' && 'default'].includes(options[name]),
  );
  if (options.socket?.tls && !node?.socket?.tls) names.push('socket.tls');
  if (names.length > 0)
    throw new SwitchmasterError(
      'INVALID_OPTION',
      `createSentinel() cannot apply \`${names.join('`, `')}\` at the top level. Use \`nodeClientOptions\` for the nodes, and \`sentinelClientOptions\` for the sentinels.`,
    );
  if (node?.keyPrefix && options.keyPrefix === undefined)
    throw new SwitchmasterError(
      'INVALID_OPTION',
      'createSentinel() cannot apply `nodeClientOptions.keyPrefix`. Move it to the top level, or remove it to keep using the keys that were stored without it.',
    );
}

/** node-redis uses certificates only with `socket.tls`. Any value there shows that the application has chosen. */
function checkTlsIsChosen(options: SentinelOptions): void {
  for (const name of ['nodeClientOptions', 'sentinelClientOptions'] as const) {
    const socket = options[name]?.socket ?? {};
    const [certificate] = certificatesIn(socket);
    if (certificate && !('tls' in socket))
      throw new SwitchmasterError(
        'INVALID_OPTION',
        `\`${name}.socket.${certificate}\` cannot be applied without \`socket.tls\`. Set that option to true, or to false for servers without TLS.`,
      );
  }
}

function checkUrl({ url, database, nodeClientOptions }: SentinelOptions & ServerClientOptions): void {
  const node = nodeClientOptions ?? {};
  checkUnusedUrl(url, {
    tls: Boolean(node.socket?.tls),
    username: node.username,
    hasPassword: Boolean(node.password ?? node.credentialsProvider),
    database: database ?? node.database,
  });
}

/** Warns of the socket options that the resolver lacks. With TLS, it passes `localAddress` on among the TLS options. */
function warnOfSocketOptions(options: SentinelOptions): void {
  for (const name of ['nodeClientOptions', 'sentinelClientOptions'] as const) {
    const { family, localAddress, tls } = options[name]?.socket ?? {};
    if (family)
      warnIgnoredOnce(
        `\`${name}.socket.family\` is ignored. Remove it, or replace it with a \`lookup\` that returns only that IP version.`,
      );
    if (localAddress && !tls)
      warnIgnoredOnce(
        `\`${name}.socket.localAddress\` is ignored without TLS. Remove it, and set the source address in the routing table.`,
      );
  }
}

function loginOf(options: SentinelOptions['nodeClientOptions']): ResolverOptions['node'] {
  return { username: options?.username, password: options?.password };
}

interface Reads {
  readonly readReplicas?: unknown;
}
