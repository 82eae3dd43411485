/** The mended clients, by their options: ioredis gives a connector only the options. */
const clients = new WeakMap<object, object>();

export function markMended(client: { readonly options: object }): void {
  clients.set(client.options, client);
}

export function isMended(options: object): boolean {
  return clients.has(options);
}

/** Rejects the commands that wait for a connection, as ioredis does when a server refuses the password. */
export function rejectWaiting(options: object, error: Error): void {
  const client = clients.get(options);
  const flushQueue: unknown = client && Reflect.get(client, 'flushQueue');
  if (typeof flushQueue === 'function') flushQueue.call(client, error);
}
