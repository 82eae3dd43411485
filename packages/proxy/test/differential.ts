import {
  ofAddress,
  ofIoredis,
  type DifferentialClient,
  type DifferentialDeployment,
  type DifferentialHarness,
  type ClientOptions,
} from '@switchmaster/testing/differential';
import { Redis } from 'ioredis';
import { createProxy, type Proxy } from '../src/index.ts';
import { portOf } from './support.ts';

type Connect = (
  address: DifferentialDeployment['master'],
  options: ClientOptions,
) => Promise<DifferentialClient>;

/** Compares a client on the master with the same client on a proxy that has the randomly chosen options. */
function throughProxy(
  name: string,
  clientOptions: readonly (keyof ClientOptions)[],
  connect: Connect,
): DifferentialHarness {
  return {
    name,
    options: ['durable', 'readReplicas', ...clientOptions],
    plain: ({ master }) => ({ connect: (options) => connect(master, options) }),
    subject: (deployment) => {
      const proxies = new Map<string, Promise<Proxy>>();
      const proxyFor = ({ durable, readReplicas }: ClientOptions): Promise<Proxy> => {
        const key = JSON.stringify([durable, readReplicas]);
        const source = { name: deployment.name, sentinels: [...deployment.sentinels] };
        const proxy = proxies.get(key) ?? createProxy(source, { listen: 0, durable, readReplicas });
        proxies.set(key, proxy);
        return proxy;
      };
      return {
        connect: async (options) => connect(portOf((await proxyFor(options)).address), options),
        close: async () => {
          for (const proxy of proxies.values()) await (await proxy).close({ graceMs: 0 });
        },
      };
    },
  };
}

export const harnesses: Readonly<Record<string, DifferentialHarness>> = {
  'proxy-resp': throughProxy('plain RESP through the proxy', [], (address) => ofAddress(address)),
  'proxy-ioredis': throughProxy(
    'ioredis through the proxy',
    ['database', 'protocol', 'keyPrefix'],
    (address, { database: db = 0, protocol = 3, keyPrefix = '' }) =>
      ofIoredis(new Redis({ ...address, db, protocol, keyPrefix })),
  ),
};
