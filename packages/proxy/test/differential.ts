import {
  ofAddress,
  ofIoredis,
  type DifferentialClient,
  type DifferentialDeployment,
  type DifferentialHarness,
} from '@switchmaster/testing/differential';
import { Redis } from 'ioredis';
import { createProxy } from '../src/index.ts';
import { portOf } from './support.ts';

/** The same client on both sides, which knows one address. */
function throughProxy(
  name: string,
  connect: (address: DifferentialDeployment['master']) => Promise<DifferentialClient>,
): DifferentialHarness {
  return {
    name,
    plain: ({ master }) => ({ connect: () => connect(master) }),
    subject: async (deployment) => {
      const sentinels = [...deployment.sentinels];
      const proxy = await createProxy({ name: deployment.name, sentinels }, { listen: 0 });
      return { connect: () => connect(portOf(proxy.address)), close: () => proxy.close({ graceMs: 0 }) };
    },
  };
}

/** All clients, by the name that `pnpm chaos twins --client` takes. */
export const harnesses: Readonly<Record<string, DifferentialHarness>> = {
  'proxy-resp': throughProxy('plain RESP through the proxy', ofAddress),
  'proxy-ioredis': throughProxy('ioredis through the proxy', async (address) =>
    ofIoredis(new Redis(address)),
  ),
};
