// Measures what a client costs an HTTP service: CPU time per request, memory, and CPU time while it is idle.

import { Agent, get, type IncomingMessage } from 'node:http';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { startCluster } from '@switchmaster/testing';
import { Rolldown } from 'tsdown';
import type { ClientSpec, Deployment } from '../clients/types.ts';
import { median } from '../util/numbers.ts';
import { RemoteProcess } from '../util/remote.ts';
import { type Quantity, resultOf, type Run, type ScenarioResult } from './results.ts';
import type { ServiceHost } from './service-main.ts';

export interface ServiceMethod {
  readonly runs: number;
  readonly warmUpRequests: number;
  /** The length of a slice under load. An idle slice is twice as long. */
  readonly sliceMs: number;
  /** Whether to run the sources instead of the built packages. */
  readonly fromSource?: boolean;
}

/** The idle slices last ten seconds in all, so a stall during the warm-up no longer affects the slices under load. */
export const serviceMethod: ServiceMethod = { runs: 5, warmUpRequests: 5000, sliceMs: 1000 };

interface Service {
  readonly child: RemoteProcess<ServiceHost>;
  readonly port: number;
}

const requestsPerSecond = 500;
const slices = 5;
const connections = 10;
const source = join(import.meta.dirname, 'service-main.ts');
const agent = new Agent({ keepAlive: true, maxSockets: connections });

const quantities: readonly Quantity[] = [
  { name: 'cpu', title: 'µs of CPU time per request', unit: 'µs' },
  { name: 'rss', title: 'peak resident bytes', unit: 'bytes' },
  { name: 'idleCpu', title: 'µs of CPU time per idle second', unit: 'µs' },
];

/** Each run starts a new process for each client. */
export async function measureService(
  clients: readonly ClientSpec[],
  method: ServiceMethod,
): Promise<ScenarioResult> {
  const program = method.fromSource ? source : await compile();
  await using cluster = await startCluster({ downAfterMs: 5000 });
  const { host, port } = await cluster.master();
  const deployment = { name: cluster.name, sentinels: cluster.sentinels, address: { host, port } };
  const runs: Run['figures'][][] = [];
  while (runs.length < method.runs) runs.push(await runOnce(program, clients, deployment, method));
  const runsOf = (client: number): Run[] =>
    runs.map((all, i) => ({ run: i + 1, figures: all[client] ?? {} }));
  return {
    scenario: 'service',
    title: `an HTTP service with two commands per request, at ${requestsPerSecond} requests per second`,
    figures: quantities,
    clients: clients.map((client, i) => resultOf(client, runsOf(i))),
  };
}

/** The TypeScript loader would add its own memory. All packages stay external, as in an installed application. */
async function compile(): Promise<string> {
  const file = join(import.meta.dirname, '../../node_modules/.cache/service.mjs');
  await Rolldown.build({
    input: source,
    platform: 'node',
    transform: { target: 'node26' },
    // Except for the helpers that the compiler itself adds.
    external: (id) => /^(?!@oxc-project)[@a-z]/.test(id),
    output: { file },
  });
  return file;
}

async function runOnce(
  program: string,
  clients: readonly ClientSpec[],
  deployment: Deployment,
  method: ServiceMethod,
): Promise<Run['figures'][]> {
  const started = clients.map(({ name }) => ({ name, child: new RemoteProcess<ServiceHost>(program) }));
  try {
    const services: Service[] = [];
    for (const { name, child } of started)
      services.push({ child, port: await child.call('listen', name, deployment) });
    return await compare(services, method);
  } finally {
    await Promise.all(started.map(({ child }) => child[Symbol.asyncDispose]()));
  }
}

/** The services alternate, so that a change in the machine's speed affects them all. */
async function compare(
  services: readonly Service[],
  { warmUpRequests, sliceMs }: ServiceMethod,
): Promise<Run['figures'][]> {
  for (const { port } of services) await sendRequests(port, warmUpRequests, Infinity);
  const sides = await Promise.all(
    services.map(async (service) => ({
      ...service,
      idleCpu: await idleCpuOf(service, 2 * sliceMs),
      cpu: [] as number[],
    })),
  );
  const count = (requestsPerSecond * sliceMs) / 1000;
  for (let slice = 0; slice < slices; slice++)
    for (const side of sides)
      side.cpu.push((await cpuDuring(side, () => sendRequests(side.port, count, requestsPerSecond))) / count);
  return await Promise.all(
    sides.map(async ({ child, cpu, idleCpu }) => ({
      cpu: median(cpu),
      rss: await child.call('peakRss'),
      idleCpu,
    })),
  );
}

/** Microseconds per second. The median leaves out the garbage collection that follows the warm-up. */
async function idleCpuOf(service: Service, sliceMs: number): Promise<number> {
  const micros: number[] = [];
  while (micros.length < slices) micros.push(await cpuDuring(service, () => sleep(sliceMs)));
  return (median(micros) * 1000) / sliceMs;
}

async function cpuDuring({ child }: Service, work: () => Promise<void>): Promise<number> {
  const before = await child.call('cpuMicros');
  await work();
  return (await child.call('cpuMicros')) - before;
}

async function sendRequests(port: number, count: number, perSecond: number): Promise<void> {
  const startAt = performance.now();
  const sendFrom = async (first: number): Promise<void> => {
    for (let n = first; n < count; n += connections) {
      const waitMs = startAt + (n * 1000) / perSecond - performance.now();
      if (waitMs > 0) await sleep(waitMs);
      await request(port, `/${n % 1000}`);
    }
  };
  await Promise.all(Array.from({ length: connections }, (_, first) => sendFrom(first)));
}

async function request(port: number, path: string): Promise<void> {
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    get({ host: '127.0.0.1', port, path, agent }, resolve).on('error', reject);
  });
  const body = await text(response);
  if (response.statusCode !== 200) throw new Error(`A request to the service failed: ${body}`);
}
