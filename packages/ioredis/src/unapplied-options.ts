// The errors for a client's options that ask for TLS, credentials, a database, durability or a route, and would be ignored.

import { SwitchmasterError, type Deployment, type Resolver } from '@switchmaster/core';
import {
  checkUnusedUrl,
  hasPlainNodes,
  parseDurable,
  parseReadReplicas,
  unappliedServerOptions,
  valuesInEffect,
} from '@switchmaster/core/internal';
import type { ClientOptions } from './options.ts';
import { optionNames, usesTls } from './sentinel-options.ts';

/** Checks `durable` and `readReplicas` as passed to `duplicate()`, beside `sentinelConnection()` or under the preload hook. */
export function checkAdapterOptions({ durable, readReplicas, switchmaster }: ClientOptions): void {
  // A duplicate with `role: 'replica'` inherits the option, and does not use it.
  if (durable) parseDurable(durable, 'master');
  if (!readReplicas) return;
  const inherited = switchmaster?.readReplicas;
  if (inherited && parseReadReplicas(inherited, 'master') === parseReadReplicas(readReplicas, 'master'))
    return;
  throw refusal('`readReplicas` cannot be applied here. Use createRedis({ … }, { readReplicas }).');
}

/** Checks that the resolver, which opens the client's connections, has the TLS and the sentinel credentials of `options`. */
export function checkAgainstResolver(options: ClientOptions, source: Resolver | Deployment): void {
  const { tls, sentinelTLS, sentinelUsername: username, sentinelPassword: password } = options;
  if (tls && hasPlainNodes(source)) throw plainResolverError();
  if (!sentinelTLS && !password) return;
  const wanted = { tls: Boolean(sentinelTLS), username, password };
  const [name] = unappliedServerOptions(wanted, valuesInEffect(source), 'sentinel');
  if (name === undefined) return;
  throw refusal(
    `\`${optionNames[`sentinel.${name}`]}\` cannot be applied to a client that follows a resolver. Move it to the resolver's \`sentinel.${name}\`.`,
  );
}

export function plainResolverError(): SwitchmasterError {
  return refusal(
    'The client has the option `tls`, but the resolver connects without TLS. Set its `node.tls`.',
  );
}

const besideConnection = ['username', 'password', 'db', 'keyPrefix', 'preferredSlaves'];

/** `sentinelConnection()` returns only `role` and `durable` of its second argument. */
export function checkConnectionArgument(options: ClientOptions, source: Resolver | Deployment): void {
  checkAdapterOptions(options);
  checkAgainstResolver(options, source);
  const names = besideConnection.filter((name) => Reflect.get(options, name)).join(', ');
  if (names === '') return;
  throw refusal(
    `The second argument of sentinelConnection() takes only \`role\` and \`durable\`. Use { ...sentinelConnection({ … }), ${names} }.`,
  );
}

/**
 * Under the preload hook, as in plain ioredis, `tls` needs `enableTLSForSentinelMode`. Its default is `false`, so only the
 * constructor's `args` show whether the application has chosen plain text.
 */
export function checkSentinelModeTls(options: ClientOptions, args: readonly unknown[]): void {
  if (!options.tls || options.enableTLSForSentinelMode) return;
  if (args.some((one) => (one as ClientOptions | undefined)?.enableTLSForSentinelMode !== undefined)) return;
  throw refusal(
    '`tls` cannot be applied without `enableTLSForSentinelMode`. Set that option to true, or to false for nodes without TLS.',
  );
}

/** Under the preload hook, checks a `url` beside `sentinels`, which ioredis does not read. */
export function checkUrl(options: ClientOptions & { readonly url?: unknown; readonly db?: number }): void {
  const { url, username, password, db: database } = options;
  checkUnusedUrl(url, { tls: usesTls(options), username, hasPassword: Boolean(password), database });
}

/** The preload hook leaves a client without `sentinels` to ioredis, which ignores our options. */
export function checkNoAdapterOptions(options: ClientOptions): void {
  const name = (['durable', 'readReplicas'] as const).find((one) => options[one]);
  if (name === undefined) return;
  throw refusal(
    `\`${name}\` cannot be applied to a client without \`sentinels\`. Remove it, or use createRedis(url, { ${name} }).`,
  );
}

function refusal(message: string): SwitchmasterError {
  return new SwitchmasterError('INVALID_OPTION', message);
}
