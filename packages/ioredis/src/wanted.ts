// What a client's options ask for, where neither ioredis nor the adapter may apply it.

import type { Deployment, Resolver } from '@switchmaster/core';
import {
  appliedBy,
  parseDurable,
  parseReadReplicas,
  parseSetting,
  refuseOptions,
  refuseUnapplied,
  wantedByUrlOption,
  wantedOption,
  type Wanted,
} from '@switchmaster/core/internal';
import type { ClientOptions } from './options.ts';
import { usesTls } from './sentinel-options.ts';

const flag = 'enableTLSForSentinelMode';

/** `durable` and `readReplicas`, as passed to `duplicate()`, beside `sentinelConnection()` or under the preload hook. */
function checkAdapterOptions({ durable, readReplicas, switchmaster }: ClientOptions): void {
  // A duplicate with `role: 'replica'` inherits the option, and does not use it.
  if (durable) parseDurable(durable, 'master');
  const [own, inherited] = [readReplicas, switchmaster?.readReplicas];
  if (own && parseReadReplicas(own, 'master') !== (inherited && parseReadReplicas(inherited, 'master')))
    refuseOptions(['readReplicas'], 'Use createRedis({ … }, { readReplicas }).');
}

/** The flag alone does nothing in ioredis. A `tls` that is `false` or `null` shows that the application has chosen plain text. */
function hasOnlyTlsFlag({ tls, [flag]: value }: ClientOptions): boolean {
  return tls === undefined && Boolean(value) && parseSetting.onOrOff(value) !== false;
}

/** Checks that the resolver, which opens the client's connections, has the TLS and the sentinel credentials of `options`. */
export function checkAgainstResolver(options: ClientOptions, source: Resolver | Deployment): void {
  checkAdapterOptions(options);
  const { tls, sentinelTLS, sentinelUsername, sentinelPassword } = options;
  if (!tls && !options[flag] && !sentinelTLS && !sentinelPassword) return;
  const applied = appliedBy(source);
  const forSentinel = (name: string, key: 'tls' | 'username' | 'password', value: unknown): Wanted =>
    wantedOption(name, `sentinel.${key}`, value, `Move it to the resolver's \`sentinel.${key}\`.`);
  const wanted = [
    // The TLS of a custom resolver is checked on each connection.
    wantedOption('tls', 'node.tls', applied.node && Boolean(tls), plainResolverFix),
    wantedOption(flag, 'node.tls', applied.node && hasOnlyTlsFlag(options), plainResolverFix),
    forSentinel('sentinelTLS', 'tls', Boolean(sentinelTLS)),
    forSentinel('sentinelUsername', 'username', sentinelPassword && sentinelUsername),
    forSentinel('sentinelPassword', 'password', sentinelPassword),
  ];
  refuseUnapplied(wanted, applied);
}

export const plainResolverFix = 'The resolver connects without TLS. Set its `node.tls`.';

/** `sentinelConnection()` returns only `role` and `durable` of its second argument. */
export function checkConnectionArgument(options: ClientOptions, source: Resolver | Deployment): void {
  checkAgainstResolver(options, source);
  const dropped = ['username', 'password', 'db', 'keyPrefix', 'preferredSlaves'];
  const names = dropped.filter((name) => Reflect.get(options, name));
  const fix = `The second argument of sentinelConnection() takes only \`role\` and \`durable\`. Use { ...sentinelConnection({ … }), ${names.join(', ')} }.`;
  refuseOptions(names, fix);
}

/** Under the preload hook, as in plain ioredis, TLS needs both `tls` and the flag, and a `url` is not read. */
export function checkHookedClient(
  options: ClientOptions & { readonly url?: unknown; readonly db?: number },
  args: readonly unknown[],
): void {
  checkAdapterOptions(options);
  const { url, tls, username, password, db } = options;
  // The flag's default is `false`, so only the constructor's arguments show whether the application has chosen plain text.
  const hasFlag = args.some((one) => (one as ClientOptions | undefined)?.[flag] !== undefined);
  const otherwise = 'If the nodes do not need TLS, remove the TLS setting from the configuration';
  const setFlag = `Set \`${flag}\` to true. ${otherwise}, or set that option to false.`;
  const wanted = [
    wantedOption('tls', 'node.tls', Boolean(tls) && !hasFlag, setFlag),
    wantedOption(flag, 'node.tls', hasOnlyTlsFlag(options), `Set \`tls: {}\` too. ${otherwise}.`),
    ...wantedByUrlOption(url),
  ];
  const node = { tls: usesTls(options), username: username || 'default', password };
  refuseUnapplied(wanted, { node, database: Number(db) });
}

/** The preload hook leaves a client without `sentinels` to ioredis, which ignores our options. */
export function checkUnhookedClient(options: ClientOptions): void {
  const names = (['durable', 'readReplicas'] as const).filter((name) => options[name]);
  const fix = `The client has no \`sentinels\`. Remove it, or use createRedis(url, { ${names.join(', ')} }).`;
  refuseOptions(names, fix);
}
