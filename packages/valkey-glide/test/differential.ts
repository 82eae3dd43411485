import { connectRedis } from '@switchmaster/testing';
import {
  ofGlide,
  type ClientOptions,
  type DifferentialClient,
  type DifferentialDeployment,
  type DifferentialHarness,
} from '@switchmaster/testing/differential';
import * as library from '@valkey/valkey-glide';
import { connectGlide } from './harness.ts';

/** GLIDE's own default timeout of 250 ms is too short for a busy machine. */
const requestTimeout = 10_000;

export const harnesses: Readonly<Record<string, DifferentialHarness>> = {
  glide: {
    name: 'valkey-glide',
    options: ['durable', 'readReplicas', 'repeat', 'database', 'protocol'],
    // With RESP2, GLIDE never sees the confirmation, and repeats SUBSCRIBE in a tight loop.
    canSubscribe: ({ protocol }) => protocol !== 2,
    plain: (deployment) => ({ connect: (options) => plain(deployment, options) }),
    subject: ({ name, sentinels }) => ({
      connect: async ({ durable, readReplicas, repeat, ...options }) =>
        connectGlide({ name, sentinels }, { ...glideOptions(options), durable, readReplicas, repeat }),
    }),
  },
};

function glideOptions({
  database = 0,
  protocol,
}: ClientOptions): Omit<library.GlideClientConfiguration, 'addresses'> {
  return {
    requestTimeout,
    databaseId: database,
    protocol: library.ProtocolVersion[protocol === 2 ? 'RESP2' : 'RESP3'],
  };
}

/** Plain GLIDE leaves a blocked command on the server when it closes, so this unblocks it. */
async function plain(
  { master }: DifferentialDeployment,
  options: ClientOptions,
): Promise<DifferentialClient> {
  const { host, port } = master;
  const client = await library.GlideClient.createClient({
    addresses: [{ host, port }],
    ...glideOptions(options),
  });
  const id = await client.clientId();
  const destroy = async (): Promise<void> => {
    client.close();
    using other = await connectRedis(master);
    await other.command('CLIENT', 'UNBLOCK', String(id), 'ERROR');
  };
  return { ...ofGlide(client, library), destroy: () => void destroy().catch(() => {}) };
}
