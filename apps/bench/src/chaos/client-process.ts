import { fileURLToPath } from 'node:url';
import type { Address, Stall } from '@switchmaster/testing';
import type { Deployment } from '../clients/types.ts';
import { RemoteProcess, stopFor } from '../util/remote.ts';
import type { ClientHost, ClientStats } from './client-host.ts';

const program = fileURLToPath(new URL('client-main.ts', import.meta.url));

/** Runs clients in a child process, so that they can be stalled while the faults continue. */
export class ClientProcess extends RemoteProcess<ClientHost> {
  /** @param wrapper A command that runs its arguments, such as `ip netns exec NAME`. */
  constructor(wrapper: readonly string[] = []) {
    super(program, { wrapper });
  }

  /** @param specs The name of a client spec for each label. */
  async connect(
    specs: Readonly<Record<string, string>>,
    { name, sentinels, address, access }: Deployment,
  ): Promise<void> {
    const { host, port } = address;
    await this.call('connect', specs, {
      name,
      sentinels,
      address: { host, port },
      ...(access && { access }),
    });
  }

  /** Looks up the acknowledged writes of the current round on the master. */
  verify({ host, port }: Address, password?: string): Promise<ClientStats[]> {
    return this.call(
      'verify',
      { host, port, ...(password && { username: 'default', password }) },
      performance.timeOrigin,
    );
  }

  /** Stalls the clients now. Resolves when the stall is over. */
  async stall({ kind, durationMs }: Stall): Promise<void> {
    await (kind === 'busy' ? this.call('block', durationMs) : stopFor(this.pid, durationMs));
  }
}
