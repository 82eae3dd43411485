import type { ServerKind } from '../address.ts';
import { SwitchmasterError } from '../errors.ts';
import { invalid } from '../validate.ts';

type Parameter = 'db' | 'database' | 'family' | `sentinel${'MasterId' | 'Username' | 'Password'}`;

const parameters: Readonly<Record<ServerKind, readonly Parameter[]>> = {
  node: ['db', 'database', 'family'],
  sentinel: ['db', 'database', 'family', 'sentinelMasterId', 'sentinelUsername', 'sentinelPassword'],
};

/** The decoded values of each parameter, the last one first. Empty values are left out. */
export type UrlQuery = Partial<Record<Parameter, readonly string[]>>;

/** Case and underscores do not matter, so that `sentinel_password` works too. */
export function parameterNamed(name: string, kind: ServerKind = 'sentinel'): Parameter | undefined {
  return parameters[kind].find((one) => one.toLowerCase() === name.replaceAll('_', '').toLowerCase());
}

/** Unlike `URLSearchParams`, this keeps a `+`, which is common in passwords. */
export function parseQuery(text: string, kind: ServerKind, option: string): UrlQuery {
  const query: UrlQuery = {};
  for (const pair of text.split('&').filter((one) => one !== '')) {
    const [name = '', ...rest] = pair.split('=');
    const parameter = parameterNamed(name, kind);
    if (parameter === undefined) {
      // It may be the rest of a password that has an unescaped `&`.
      const isShown = /^[\w.-]{1,64}$/.test(name) && (rest.length > 0 || !query.sentinelPassword);
      throw unknownParameter(isShown ? name : undefined, kind, option);
    }
    const value = percentDecode(rest.join('='), option);
    if (value !== '') query[parameter] = [value, ...(query[parameter] ?? [])];
  }
  return query;
}

function unknownParameter(name: string | undefined, kind: ServerKind, option: string): SwitchmasterError {
  const problem =
    name === undefined
      ? 'the URL has an invalid parameter (not shown, as it may be part of a password). Write & as %26'
      : parameterNamed(name)
        ? `the URL parameter '${name}' requires the scheme redis+sentinel://`
        : `unknown URL parameter '${name}'. Valid parameters: ${parameters[kind].join(', ')}`;
  return new SwitchmasterError('INVALID_OPTION', `\`${option}\`: ${problem}`);
}

/** The value of a parameter that must not have two different ones. */
export function onlyValue(query: UrlQuery, parameter: Parameter, option: string): string | undefined {
  const [value, ...others] = new Set(query[parameter]);
  if (others.length > 0) throw invalid(option, `one '${parameter}' in the URL`, 'several');
  return value;
}

export function percentDecode(text: string, option: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    throw invalid(option, 'a percent-encoded URL (write % as %25)', 'an invalid percent-escape');
  }
}
