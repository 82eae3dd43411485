import { connectRedis } from '@switchmaster/testing';
import {
  ofGlide,
  type DifferentialClient,
  type DifferentialDeployment,
  type DifferentialHarness,
} from '@switchmaster/testing/differential';
import * as library from '@valkey/valkey-glide';
import { follow } from './harness.ts';

/** GLIDE's own deadline of 250 ms is short for a busy machine. */
const requestTimeout = 10_000;

/** The client, by the name that `pnpm chaos twins --client` takes. */
export const harnesses: Readonly<Record<string, DifferentialHarness>> = {
  glide: {
    name: 'valkey-glide',
    plain: (deployment) => ({ connect: () => plain(deployment) }),
    subject: ({ name, sentinels }) => ({
      connect: async () => follow({ name, sentinels }, { requestTimeout }),
    }),
  },
};

/** GLIDE's own client. It leaves a command that waits at the server, and would take an item when it has ended. */
async function plain({ master }: DifferentialDeployment): Promise<DifferentialClient> {
  const { host, port } = master;
  const client = await library.GlideClient.createClient({ addresses: [{ host, port }], requestTimeout });
  const id = await client.clientId();
  const destroy = async (): Promise<void> => {
    client.close();
    using other = await connectRedis(master);
    await other.command('CLIENT', 'UNBLOCK', String(id), 'ERROR');
  };
  return { ...ofGlide(client, library), destroy: () => void destroy().catch(() => {}) };
}
