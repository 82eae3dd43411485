import { subscribe } from 'node:diagnostics_channel';
import { rmSync } from 'node:fs';
import type { SwitchEvent } from '@switchmaster/core';
import type { GlideClient } from '@valkey/valkey-glide';
import type { Client, Contestant } from './contestant.ts';

/** GLIDE's own deadline of 250 ms is short for a busy machine, and its limit for what some scenarios write at once. */
const options = { requestTimeout: 5000, inflightRequestsLimit: 10_000 };

/** Led by switchmaster. */
export const glide: Contestant['connect'] = async ({ name, sentinels }, { role, report } = {}) => {
  const { createGlideClient } = await import('@switchmaster/valkey-glide');
  subscribe('switchmaster:switch', (event) => {
    const { host, port } = (event as SwitchEvent).to;
    report?.({ kind: 'connected', to: `${host}:${port}` });
  });
  const readFrom = role === 'replica' ? 'preferReplica' : 'primary';
  return await connected(createGlideClient({ name, sentinels }, { ...options, readFrom }));
};

/** With one address. GLIDE knows no Sentinel. */
export const plainGlide: Contestant['connect'] = async ({ address: { host, port } }) => {
  const { GlideClient: Library } = await import('@valkey/valkey-glide');
  return await connected(await Library.createClient({ addresses: [{ host, port }], ...options }));
};

let socketFile: string | undefined;

async function connected(client: GlideClient): Promise<Client> {
  const { Logger, StartSocketConnection } = await import('@valkey/valkey-glide');
  // GLIDE prints each lost connection, and leaves one file for each process.
  Logger.init('off');
  const file = await StartSocketConnection();
  if (file !== socketFile) process.once('exit', () => rmSync(file, { force: true }));
  socketFile = file;
  await client.ping();
  return {
    set: (key, value) => client.set(key, value),
    get: (key) => client.get(key),
    close: () => client.close(),
  };
}
