import type { Credentials } from '../auth/credentials.ts';

const maxLength = 200;

/** Makes a server's text safe for an error message: removes credentials and control characters, and truncates it. */
export function redactServerText(text: string, credentials: Credentials): string {
  const clean = secretsOf(credentials).reduce((result, secret) => result.replaceAll(secret, '***'), text);
  const line = clean.replaceAll(/\p{Cc}/gu, '?');
  return line.length > maxLength ? `${line.slice(0, maxLength)}...` : line;
}

const excerpt = /: ".*"(\.\.\.)?$/s;

/** Removes the quoted bytes from a decoder error if they contain part of the credentials. */
export function redactDecoderError(text: string, credentials: Credentials): string {
  const shown = excerpt.exec(text)?.[0] ?? '';
  const isEcho = secretsOf(credentials).some((secret) =>
    partsOf(secret).some((part) => shown.includes(part)),
  );
  return isEcho ? text.replace(excerpt, '') : text;
}

/** An excerpt can start or end inside a secret, so any four consecutive characters count as a match. */
function partsOf(secret: string): string[] {
  return Array.from({ length: Math.max(1, secret.length - 3) }, (_, at) => secret.slice(at, at + 4));
}

function secretsOf({ username, password }: Credentials): string[] {
  return [password, username].filter((secret): secret is string => secret !== undefined && secret !== '');
}
