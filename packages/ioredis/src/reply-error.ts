const mark = Symbol.for('switchmaster.isReplyError');

/** The client classes in use. A client does not lead to its class, because ioredis overwrites `constructor`. */
export const clientClasses: Set<object> = new Set();

/**
 * Makes errors pass `instanceof ReplyError`, by which plugins such as `@fastify/redis` recognize a rejected password. The
 * errors must keep their own classes, so this extends the test of the library's class.
 */
export function markAsReplyErrors(...errors: Error[]): void {
  for (const { ReplyError } of clientClasses as Set<{ readonly ReplyError?: object }>)
    if (ReplyError) Reflect.defineProperty(ReplyError, Symbol.hasInstance, { value: hasInstance });
  for (const error of errors) Reflect.defineProperty(error, mark, { value: true });
}

function hasInstance(this: object, value?: { readonly [mark]?: true }): boolean {
  const isSubclass = !Object.hasOwn(this, Symbol.hasInstance);
  return (!isSubclass && value?.[mark]) || Function.prototype[Symbol.hasInstance].call(this, value);
}
