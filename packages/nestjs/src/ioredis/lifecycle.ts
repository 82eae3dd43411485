/** The lifecycle members that ioredis 5, ioredis 6 and iovalkey have in common. */
export interface Closable {
  readonly status: string;
  readonly stream?: { destroy(): unknown };
  readonly autoPipelineQueueSize?: number;
  call(command: string, ...args: string[]): Promise<unknown>;
  once(event: 'connecting' | 'ready' | 'end', listener: () => void): unknown;
  quit(): Promise<unknown>;
  disconnect(): void;
}

/** Closes the client after its in-flight commands have finished. */
export async function close(
  client: Closable,
  quit: () => Promise<unknown> = () => client.quit(),
): Promise<void> {
  // QUIT would overtake the commands that wait for the next automatic pipeline, whereas PING joins them. In uppercase,
  // it does so even if `autoPipeliningIgnoredCommands` has 'ping'.
  if (client.status === 'ready' && client.autoPipelineQueueSize) await client.call('PING').catch(() => {});
  // Without a connection, `quit()` would wait in the offline queue.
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
  if (client.status === 'end') throw new Error('The client was closed before it was ready.');
}

/** If ioredis is disconnected between two reconnect attempts, it never emits `end` or rejects its queued commands. */
async function disconnect(client: Closable): Promise<void> {
  if (client.status === 'reconnecting') await waitForStatus(client, 'connecting');
  client.disconnect();
}

/** Resolves when the client reaches `status`, or ends. */
function waitForStatus(client: Closable, status: 'connecting' | 'ready' | 'end'): Promise<void> {
  return new Promise((resolve) => {
    // A test's mock has no status, and emits no events.
    if (!client.status || client.status === status || client.status === 'end') return resolve();
    client.once(status, resolve);
    if (status !== 'end') client.once('end', resolve);
  });
}
