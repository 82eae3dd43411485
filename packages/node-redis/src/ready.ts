/** The members of a client that this file uses. */
export interface Connecting {
  readonly isOpen: boolean;
  readonly isReady: boolean;
  on(event: string, listener: (cause?: unknown) => void): unknown;
  off(event: string, listener: () => void): unknown;
}

const waits = new WeakMap<object, Promise<void>>();

/** Resolves when the client has a connection, or has ended. All callers share one set of listeners. */
export function untilReady(client: Connecting): Promise<void> {
  const known = waits.get(client);
  if (known) return known;
  const wait = new Promise<void>((resolve) => {
    const done = (): void => {
      for (const event of ['ready', 'end']) client.off(event, done);
      waits.delete(client);
      resolve();
    };
    for (const event of ['ready', 'end']) client.on(event, done);
  });
  waits.set(client, wait);
  return wait;
}
