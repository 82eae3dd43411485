import { isSwitchmasterError } from '@switchmaster/core';

/** The errors of Node.js and the libraries, by class and message, with what each says about its command. */
const knownErrors: readonly (readonly [RegExp, code: string])[] = [
  [/^Error: read ECONNRESET$/, 'IN_DOUBT'],
  // ioredis
  [/^Error: EXECABORT .* connection was lost$/, 'NOT_RUN'],
  [/^Error: (Connection is closed\.|Command timed out)$/, 'IN_DOUBT'],
  [/^AbortError: Command aborted due to connection close$/, 'IN_DOUBT'],
  [/^MaxRetriesPerRequestError: /, 'IN_DOUBT'],
  // node-redis
  [/^TimeoutError: /, 'TIMED_OUT'],
  [/^ClientClosedError: /, 'CLOSED'],
  [/^(DisconnectsClientError|SocketClosedUnexpectedlyError|TimeoutReadError): /, 'IN_DOUBT'],
];

/** The error as the stream would report it. Its code is `UNKNOWN` if the explorer does not expect it in any situation. */
export function errorText(error: Error): string {
  const { message } = error;
  if (isSwitchmasterError(error)) return `${error.code} switchmaster: ${message}`;
  const kind = error.constructor.name;
  if (/^(ReplyError|SimpleError|BlobError)$/.test(kind)) return message;
  const text = `${kind}: ${message}`;
  const [, code = 'UNKNOWN'] = knownErrors.find(([pattern]) => pattern.test(text)) ?? [];
  return `${code} switchmaster: ${text}`;
}
