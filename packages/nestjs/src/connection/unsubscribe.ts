import { isClosedError } from './unhandled-rejections.ts';

const methods = ['unsubscribe', 'pUnsubscribe', 'sUnsubscribe'];
const spellings = new Set(methods.flatMap((name) => [name, name.toLowerCase(), name.toUpperCase()]));

/** Makes `unsubscribe()` succeed if it fails because the module closes the client, which ends the subscriptions too. */
export function resolveUnsubscribes(client: object, library: string, isClosing: () => boolean): void {
  for (const name of [...spellings, 'duplicate']) {
    const method: unknown = Reflect.get(client, name);
    if (typeof method !== 'function') continue;
    const apply = (_: unknown, self: unknown, args: unknown[]): unknown => {
      const result: unknown = Reflect.apply(method, self, args);
      // A duplicate ends with the module's resolver.
      if (name === 'duplicate') resolveUnsubscribes(Object(result) as object, library, isClosing);
      const hasCallback = library === 'ioredis' && typeof args.at(-1) === 'function';
      if (hasCallback || !(result instanceof Promise)) return result;
      return result.catch((error: unknown) => {
        if (!isClosing() || !isClosedError(error)) throw error;
      });
    };
    // A proxy keeps the properties of a test's mock function.
    Reflect.set(client, name, new Proxy(method, { apply }));
  }
}
