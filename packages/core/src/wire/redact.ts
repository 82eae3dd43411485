import type { Credentials } from './credentials.ts';

const maxLength = 200;

/** A server's words for an error message: one short line without our credentials. */
export function redactServerText(text: string, credentials: Credentials): string {
  const clean = secretsOf(credentials).reduce((result, secret) => result.replaceAll(secret, '***'), text);
  const line = clean.replaceAll(/\p{Cc}/gu, '?');
  return line.length > maxLength ? `${line.slice(0, maxLength)}...` : line;
}

const excerpt = /: ".*"(\.\.\.)?$/s;

/** The decoder's message. It quotes the received bytes only if they hold no part of our credentials. */
export function redactDecoderError(text: string, credentials: Credentials): string {
  const shown = excerpt.exec(text)?.[0] ?? '';
  const isEcho = secretsOf(credentials).some((secret) =>
    partsOf(secret).some((part) => shown.includes(part)),
  );
  return isEcho ? text.replace(excerpt, '') : text;
}

/** An excerpt may begin or end within a secret, so four matching characters in a row count. */
function partsOf(secret: string): string[] {
  return Array.from({ length: Math.max(1, secret.length - 3) }, (_, at) => secret.slice(at, at + 4));
}

function secretsOf({ username, password }: Credentials): string[] {
  return [password, username].filter((secret): secret is string => secret !== undefined && secret !== '');
}
