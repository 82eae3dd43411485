import { unescape } from 'node:querystring';
import type { ServerKind } from '../../address.ts';
import { databaseIn, splitUrls, urlParts } from '../url-parts.ts';
import type { Wanted } from './refuse.ts';

type Origin = Pick<Wanted, 'writtenAs' | 'fix'>;

/** The TLS, credentials and database of a URL that is not used. It may be in another library's format, so it is not validated. */
export function wantedByUrl(url: unknown, origin: Origin, kind: ServerKind = 'node'): Wanted[] {
  const urls = typeof url === 'string' ? splitUrls(withRedisScheme(url)) : [];
  return urls.map(urlParts).flatMap((parts): Wanted[] => {
    // The credentials in the URL of a sentinel may be for either kind of server.
    const login = kind === 'node' ? parts.login : undefined;
    const [, username = '', password] = /^(?:([^:]*):)?(.*)$/.exec(login ?? '') ?? [];
    const tls = /^(redis|valkey)s/i.test(parts.scheme) || /(^|&)(tls|ssl)=(true|1)(&|$)/i.test(parts.query);
    return [
      { ...origin, setting: `${kind}.tls`, value: tls },
      { ...origin, setting: 'node.username', value: unescape(username) },
      { ...origin, setting: 'node.password', value: Boolean(password) },
      { ...origin, setting: 'database', value: databaseIn(parts) },
    ];
  });
}

/** Laravel and Predis write `tcp://` and `tls://`. */
function withRedisScheme(url: string): string {
  return url.replace(/^tcp:/i, 'redis:').replace(/^tls:/i, 'rediss:');
}

/** Applications often pass their own configuration on, with a `url` that a client with sentinels does not read. */
export function wantedByUrlOption(url: unknown): Wanted[] {
  const fix =
    'A client with sentinels does not read it. Set its TLS, credentials and database in the other options. If the servers do not need them, remove the URL from the configuration.';
  return wantedByUrl(url, { writtenAs: '`url`', fix });
}
