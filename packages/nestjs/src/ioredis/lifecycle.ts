/** The part of a client that starting and ending it needs. ioredis 5 and 6 and iovalkey all have it. */
export interface Closable {
  readonly status: string;
  readonly stream?: { destroy(): unknown };
  once(event: 'connecting' | 'ready' | 'end', listener: () => void): unknown;
  quit(): Promise<unknown>;
  disconnect(): void;
}

/** Waits for the answers to sent commands, and closes. */
export async function close(
  client: Closable,
  quit: () => Promise<unknown> = () => client.quit(),
): Promise<void> {
  // Commands that wait for a connection would make `quit()` wait as well.
  if (client.status === 'ready') await quit();
  else await disconnect(client);
  await waitForStatus(client, 'end');
}

export async function destroy(client: Closable): Promise<void> {
  await disconnect(client);
  client.stream?.destroy();
  await waitForStatus(client, 'end');
}

export async function waitUntilReady(client: Closable): Promise<void> {
  await waitForStatus(client, 'ready');
  if (client.status === 'end') throw new Error('the client was closed before it was ready');
}

/**
 * A client that is disconnected between two attempts would never report its end, nor settle the commands that wait in
 * it.
 */
async function disconnect(client: Closable): Promise<void> {
  if (client.status === 'reconnecting') await waitForStatus(client, 'connecting');
  client.disconnect();
}

/** The client's end also ends the wait. */
function waitForStatus(client: Closable, status: 'connecting' | 'ready' | 'end'): Promise<void> {
  return new Promise((resolve) => {
    if (client.status === status || client.status === 'end') return resolve();
    client.once(status, resolve);
    if (status !== 'end') client.once('end', resolve);
  });
}
