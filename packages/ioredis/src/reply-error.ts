type ClientClass = (new () => object) & { readonly ReplyError?: new (message: string) => Error };

/** The client classes in use. A client does not lead to its class, because ioredis overwrites `constructor`. */
export const clientClasses: Set<object> = new Set();

/**
 * Copies an error, with its `code` and its brand, to the `ReplyError` of the client's library. Plugins such as
 * `@fastify/redis` recognize a rejected password by that class.
 */
export function asReplyError(client: object, error: Error): Error {
  const classes = [...clientClasses] as ClientClass[];
  const ReplyError = classes.find((Class) => Class.ReplyError && client instanceof Class)?.ReplyError;
  if (!ReplyError) return error;
  return Object.defineProperties(new ReplyError(error.message), {
    ...Object.getOwnPropertyDescriptors(error),
    stack: { value: error.stack, writable: true, configurable: true },
  });
}
