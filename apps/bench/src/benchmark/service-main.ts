// An HTTP service that sends two commands per request, and reports its CPU time and memory to its parent.

import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { clientSpec } from '../clients/index.ts';
import type { Client, Deployment } from '../clients/types.ts';
import { serveCalls } from '../util/remote.ts';

export type ServiceHost = { listen: typeof listen; cpuMicros: typeof cpuMicros; peakRss: typeof peakRss };

const value = 'x'.repeat(32);

serveCalls<ServiceHost>(() => ({ listen, cpuMicros, peakRss }));

/** Resolves with the port. */
async function listen(name: string, deployment: Deployment): Promise<number> {
  const client = await clientSpec(name).connect(deployment);
  const server = createServer(({ url = '' }, response) => {
    handle(client, url).then(
      (body) => response.end(body),
      (error: unknown) => response.writeHead(500).end(String(error)),
    );
  });
  // An idle connection that closes just as it is reused would fail a request.
  server.keepAliveTimeout = 0;
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return (server.address() as AddressInfo).port;
}

async function handle(client: Client, key: string): Promise<string> {
  const previous = await client.get(key);
  await client.set(key, value);
  return JSON.stringify({ previous });
}

/** The current size would depend on when V8 last shrank its heap, and `maxRSS` can be inherited from the parent. */
function peakRss(): number {
  return 1024 * Number(/^VmHWM:\s*(\d+)/m.exec(readFileSync('/proc/self/status', 'utf8'))?.[1]);
}

function cpuMicros(): number {
  const { user, system } = process.cpuUsage();
  return user + system;
}
