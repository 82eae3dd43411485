import { parameterNamed } from './url-query.ts';

/** The text of a URL's parts, without their delimiters. All are empty if the scheme is unknown. */
export interface UrlParts {
  readonly scheme: string;
  /** What precedes the `@`, if there is one. */
  readonly login: string | undefined;
  readonly hosts: string;
  readonly path: string;
  readonly query: string;
  readonly fragment: string;
}

/** Splits a list of URLs. A comma that no scheme follows belongs to a URL. */
export function splitUrls(text: string): string[] {
  return text.trim().split(/(?<![\s,;])[\s,;]+(?=(?:(?:redis|valkey)s?(?:[+-]sentinel)?|sentinel):\/\/)/i);
}

/** Splits one URL. The `URL` class allows only one host. */
export function urlParts(text: string): UrlParts {
  const [, scheme = '', rest = ''] =
    /^((?:redis|valkey)s?(?:[+-]sentinel)?|sentinel):\/\/(.*)$/i.exec(text) ?? [];
  const at = endOfLogin(rest);
  const [, hosts = '', path = '', query = '', fragment = ''] =
    /^([^/?#]*)\/?([^?#]*)\??([^#]*)#?(.*)$/.exec(rest.slice(at + 1)) ?? [];
  return { scheme, login: at === -1 ? undefined : rest.slice(0, at), hosts, path, query, fragment };
}

/** The database that a URL names, or 0. Unlike `parseDeploymentUrl()`, it accepts unknown parameters and paths. */
export function databaseIn({ scheme, path, query, fragment }: UrlParts): number {
  const startsWithName = /[+-]sentinel/i.test(scheme) && !fragment && !/sentinel_?master_?id=/i.test(query);
  const inQuery = [...query.matchAll(/(?:^|&)(?:db|database)=(\d+)/gi)].map(([, number]) => number);
  return (
    [...path.split('/').slice(startsWithName ? 1 : 0), ...inQuery].map(Number).find((one) => one > 0) ?? 0
  );
}

/**
 * The index of the `@` that ends the credentials, or -1. Passwords often have an unescaped `@` or `?`, both there and in
 * the query. So the query starts at a known parameter, or at any parameter that follows a port or a path.
 */
function endOfLogin(text: string): number {
  for (const { index, 1: name = '' } of text.matchAll(/\?(\w+)=/g)) {
    const at = text.lastIndexOf('@', index);
    const before = text.slice(at + 1, index);
    if (parameterNamed(name) ?? /^[^/]+:\d+(\/|$)|^[\w.,;-]+\//.test(before)) return at;
  }
  return text.lastIndexOf('@');
}
