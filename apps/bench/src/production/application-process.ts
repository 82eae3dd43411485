import type { Address, Cluster, Stall } from '@switchmaster/testing';
import { startOurProxy } from '../clients/proxies.ts';
import type { Access, ClientSpec, StartedProxy } from '../clients/types.ts';
import type { CliProcess } from '../scenario/cli-process.ts';
import { RemoteProcess, stopFor } from '../util/remote.ts';
import type { Application, Outcome } from './application.ts';
import { accessOf, cliEnvironment } from './deployment.ts';
import { proxyEvent } from './events.ts';
import type { Release } from './release.ts';
import { specOf } from './workloads.ts';

export interface ProcessSpec {
  readonly release: Release;
  /** `running` connects before the first fault, and `starting` during each one. `plain` runs without switchmaster. */
  readonly role: 'running' | 'starting' | 'plain';
  readonly workloads: readonly string[];
}

export interface ProcessOutcome extends Outcome, Pick<ProcessSpec, 'role'> {
  readonly release: string;
}

/** An {@link Application} in a child process, with its release's proxy if a client needs one. */
export class ApplicationProcess extends RemoteProcess<Application> {
  readonly spec: ProcessSpec;
  readonly #cluster: Cluster;
  #proxy: (StartedProxy & CliProcess) | undefined;
  #proxyLines = 1;

  constructor(spec: ProcessSpec, cluster: Cluster) {
    super(spec.release.application);
    this.spec = spec;
    this.#cluster = cluster;
  }

  async connect({ host, port }: Address): Promise<void> {
    const { name, sentinels } = this.#cluster;
    const { workloads, release } = this.spec;
    if (workloads.some((workload) => specOf(workload).startProxy))
      this.#proxy = await startOurProxy(this.#cluster, cliEnvironment(this.#cluster, 'app'), release.cli);
    const address = this.#proxy?.address ?? { host, port };
    for (const workload of workloads)
      await this.call('connect', workload, {
        name,
        sentinels,
        address,
        access: this.#accessOf(specOf(workload)),
      });
  }

  stall({ kind, durationMs }: Stall): Promise<void> {
    return kind === 'busy' ? this.call('block', durationMs) : stopFor(this.pid, durationMs);
  }

  stallProxy({ durationMs }: Stall): Promise<void> {
    return stopFor(this.#proxy?.pid, durationMs);
  }

  async verify({ host, port }: Address): Promise<ProcessOutcome> {
    const { tls, ...user } = accessOf(this.#cluster, 'default').node;
    const { clients, events } = await this.call('verify', { host, port, ...user, ca: tls?.ca });
    const lines = this.#proxy?.output.slice(this.#proxyLines) ?? [];
    this.#proxyLines += lines.length;
    const { release, role } = this.spec;
    return { release: release.name, role, clients, events: [...events, ...lines.map(proxyEvent)] };
  }

  override async [Symbol.asyncDispose](): Promise<void> {
    await super[Symbol.asyncDispose]();
    await this.#proxy?.[Symbol.asyncDispose]();
  }

  #accessOf({ kind, startProxy }: ClientSpec): Access {
    const access = accessOf(this.#cluster, 'app');
    if (startProxy) return { ...access, node: { ...access.node, tls: undefined } };
    // The libraries' own Sentinel clients need other permissions than switchmaster.
    return kind === 'ours' ? access : { ...access, sentinel: accessOf(this.#cluster, 'default').sentinel };
  }
}
