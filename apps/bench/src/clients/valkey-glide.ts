import { subscribe } from 'node:diagnostics_channel';
import { rmSync } from 'node:fs';
import type { SwitchEvent } from '@switchmaster/core';
import type { GlideClient } from '@valkey/valkey-glide';
import type { Client, ClientSpec } from './types.ts';

/**
 * GLIDE's default timeout (250 ms) is too short for a busy machine, and its in-flight limit too low for
 * `bulk`.
 */
const options = { requestTimeout: 5000, inflightRequestsLimit: 10_000 };

/** GLIDE with switchmaster. */
export const glide: ClientSpec['connect'] = async ({ name, sentinels, access }, { role, onEvent } = {}) => {
  const { createGlideClient } = await import('@switchmaster/valkey-glide');
  subscribe('switchmaster:switch', (event) => {
    const { host, port } = (event as SwitchEvent).to;
    onEvent?.({ kind: 'connected', to: `${host}:${port}` });
  });
  const readFrom = role === 'replica' ? 'preferReplica' : 'primary';
  return await connected(createGlideClient({ name, sentinels, ...access }, { ...options, readFrom }));
};

/** GLIDE connected to a fixed address. It has no Sentinel support of its own. */
export const plainGlide: ClientSpec['connect'] = async ({ address: { host, port } }) => {
  const { GlideClient: Library } = await import('@valkey/valkey-glide');
  return await connected(await Library.createClient({ addresses: [{ host, port }], ...options }));
};

let socketFile: string | undefined;

async function connected(client: GlideClient): Promise<Client> {
  const library = await import('@valkey/valkey-glide');
  const { StartSocketConnection } = library as { StartSocketConnection?: () => Promise<string> };
  // GLIDE logs every lost connection. Up to version 2.5, it leaves one socket file per process.
  library.Logger.init('off');
  const file = await StartSocketConnection?.();
  if (file && file !== socketFile) process.once('exit', () => rmSync(file, { force: true }));
  socketFile = file;
  await client.ping();
  return {
    set: (key, value) => client.set(key, value),
    get: (key) => client.get(key),
    incr: (key) => client.incr(key),
    close: () => client.close(),
  };
}
