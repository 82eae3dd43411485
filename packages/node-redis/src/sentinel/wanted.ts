// What the options of `createSentinel()` ask for, where a sentinel object would ignore it.

import type { ResolverOptions } from '@switchmaster/core';
import {
  checkResolverOptions,
  failoverOptionNames,
  hookOptionNames,
  pickFailoverOptions,
  pickHookOptions,
  refuseOptions,
  refuseUnapplied,
  wantedByUrlOption,
  warnIgnoredOnce,
} from '@switchmaster/core/internal';
import { certificatesIn } from '../wanted.ts';
import { isFailoverOption, type SentinelOptions, type ServerClientOptions } from './options.ts';

/**
 * Checks all options that a sentinel object would ignore.
 *
 * @throws SwitchmasterError `INVALID_OPTION` unless a warning is enough.
 */
export function checkSentinelOptions(options: SentinelOptions, isHook: boolean): void {
  const { name, sentinelRootNodes: sentinels, nodeClientOptions, sentinelClientOptions } = options;
  const [node, sentinel] = [nodeClientOptions, sentinelClientOptions].map((one) => ({
    tls: Boolean(one?.socket?.tls),
  }));
  const failover = isHook ? pickHookOptions(options) : pickFailoverOptions(options);
  checkLevels(options);
  checkUrl(options);
  const ownNames = isHook ? hookOptionNames : failoverOptionNames;
  checkResolverNames(options, { name, sentinels, node, sentinel, ...failover }, ownNames);
  checkSocket(options, 'nodeClientOptions');
  checkSocket(options, 'sentinelClientOptions');
}

function fix(name: string): string {
  if (name === 'node' || name === 'sentinel')
    return `Use \`${name}ClientOptions\`, with TLS in its \`socket\`.`;
  return isFailoverOption(name)
    ? 'Move it to the top level of createSentinel(), beside `name`.'
    : 'createSentinel() does not take it. Use createClient(), and pass it in the first argument.';
}

/** Checks the resolver options that a sentinel object does not apply. `resolver` has those that it does. */
export function checkResolverNames(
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
  const readsReplicas = Boolean(
    ({ ...nodeClientOptions, ...options } as { readReplicas?: unknown }).readReplicas,
  );
  const own = ['name', 'url', ...(readsReplicas ? ['prefer'] : [])];
  checkResolverOptions(options, inEffect, { own: [...own, ...ownNames], fix });
  checkResolverOptions(nodeClientOptions, inEffect, { own, fix });
  checkResolverOptions(sentinelClientOptions, inEffect, { own: ['name'], fix });
}

/** Checks the client options that a sentinel object reads only at the other level. */
function checkLevels(options: SentinelOptions & ServerClientOptions): void {
  const { nodeClientOptions: node, sentinelClientOptions: sentinel } = options;
  const names: string[] = (['username', 'password', 'credentialsProvider'] as const).filter(
    (name) =>
      options[name] &&
      ![node?.[name], sentinel?.[name], name === 'username' && 'default'].includes(options[name]),
  );
  if (options.socket?.tls && !node?.socket?.tls) names.push('socket.tls');
  const moveDown = 'Use `nodeClientOptions` for the nodes, and `sentinelClientOptions` for the sentinels.';
  refuseOptions(names, `createSentinel() ignores it at the top level. ${moveDown}`);
  const moveUp = 'Move it to the top level, or remove it to keep using the keys that were stored without it.';
  if (node?.keyPrefix && options.keyPrefix === undefined)
    refuseOptions(['nodeClientOptions.keyPrefix'], moveUp);
}

function checkUrl({ url, database, nodeClientOptions: own }: SentinelOptions & ServerClientOptions): void {
  const password = own?.password ?? own?.credentialsProvider;
  const node = { tls: own?.socket?.tls, username: own?.username || 'default', password };
  refuseUnapplied(wantedByUrlOption(url), { node, database: Number(database ?? own?.database) });
}

function checkSocket(options: SentinelOptions, name: 'nodeClientOptions' | 'sentinelClientOptions'): void {
  const socket = options[name]?.socket ?? {};
  const certificates = certificatesIn(socket).map((one) => `${name}.socket.${one}`);
  const otherwise = 'If the servers do not need TLS, remove the certificates from the configuration';
  // node-redis uses certificates only with `socket.tls`. Any value there shows that the application has chosen.
  if (certificates.length > 0 && !('tls' in socket))
    refuseOptions(certificates, `Set \`socket.tls\` to true. ${otherwise}, or set it to false.`);
  if (socket.family)
    warnIgnoredOnce(
      `\`${name}.socket.family\` is ignored. Remove it, or replace it with a \`lookup\` that returns only that IP version.`,
    );
  // With TLS, the resolver passes `localAddress` on among the TLS options.
  if (socket.localAddress && !socket.tls)
    warnIgnoredOnce(
      `\`${name}.socket.localAddress\` is ignored without TLS. Remove it, and set the source address in the routing table.`,
    );
}

function loginOf(options: SentinelOptions['nodeClientOptions']): ResolverOptions['node'] {
  return { username: options?.username, password: options?.password };
}
