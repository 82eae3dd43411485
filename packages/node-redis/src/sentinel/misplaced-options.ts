import type { ResolverOptions } from '@switchmaster/core';
import { failoverOptionNames, warnIgnoredOnce, warnOfResolverOptions } from '@switchmaster/core/internal';
import { isFailoverOption, type SentinelOptions } from './options.ts';

function fix(name: string): string {
  return isFailoverOption(name)
    ? 'Move it to the top level of createSentinel(), beside `name`.'
    : 'createSentinel() does not take it. Use createClient(), and pass it in the first argument.';
}

/** Warns of the resolver options that a sentinel object does not apply. `resolver` has those that it does. */
export function warnOfMisplacedOptions(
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
  warnOfResolverOptions(options, inEffect, { applied: [...applied, ...ownNames], fix });
  warnOfResolverOptions(nodeClientOptions, inEffect, { applied, fix });
  warnOfResolverOptions(sentinelClientOptions, inEffect, { applied: ['name'], fix });
}

/** Warns of the socket options that the resolver lacks. With TLS, it passes `localAddress` on among the TLS options. */
export function warnOfSocketOptions(options: SentinelOptions): void {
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
