import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { type Address, connectRedis, eventually, serverBinary } from '@switchmaster/testing';
import type { Pod, PodNetwork } from '@switchmaster/testing/kubernetes';
import type { Login } from '../clients/types.ts';

export const shippedManifest: string = readFileSync(
  new URL('../../../../docs/kubernetes/redis.yaml', import.meta.url),
  'utf8',
);
/** The value of the Secret. With the user name, a pod without a password accepts it too. */
export const login: Login = { username: 'default', password: `a "b" 'c' \\n $d`, tls: undefined };
const ports = { redis: 6379, sentinel: 26_379 };
const hooks = { redis: 'sh ../stop.sh', sentinel: 'sh ../stop.sh wait' };
const containers = ['redis', 'sentinel'] as const;
type Container = (typeof containers)[number];
export const ordinals: readonly number[] = [0, 1, 2];
const run = promisify(execFile);
const wait = { timeoutMs: 150_000, intervalMs: 500 };

/** Runs the scripts, probes and hooks of docs/kubernetes/redis.yaml in simulated pods, as Kubernetes would. */
export class ManifestSet implements AsyncDisposable {
  readonly name: string = 'mymaster';
  readonly service: Address;
  readonly #network: PodNetwork;
  readonly #dnsLagMs: number;
  readonly #folder: string;
  readonly #pods = new Map<number, Pod>();
  readonly #ready = new Set<Pod>();
  /** The manifest that each pod was created from. */
  readonly #manifests = new Map<number, string>();
  #manifest = '';

  private constructor(network: PodNetwork, dnsLagMs: number) {
    this.#network = network;
    this.#dnsLagMs = dnsLagMs;
    this.#folder = mkdtempSync(join(network.folder, 'manifest-'));
    this.service = { host: network.createService('sentinel', () => [...this.#ready]), port: ports.sentinel };
    for (const folder of [network.folder, this.#folder]) chmodSync(folder, 0o755);
  }

  /** Resolves when a failover would work. The DNS of every pod is `dnsLagMs` behind. */
  static async start(
    network: PodNetwork,
    dnsLagMs = 0,
    manifest: string = shippedManifest,
  ): Promise<ManifestSet> {
    const set = new ManifestSet(network, dnsLagMs);
    set.apply(manifest);
    await set.startAll();
    for (const n of ordinals) {
      await set.waitFor(n, 'sentinel', 'SENTINEL CKQUORUM mymaster', /OK 3/);
      await set.waitFor(n, 'sentinel', 'SENTINEL REPLICAS mymaster', /(master-link-status,ok.*){2}/);
    }
    return set;
  }

  /** Sets the manifest for the pods that start from now on. */
  apply(manifest: string): void {
    const local = manifest
      .replaceAll('$(hostname)', '$POD')
      .replaceAll('/start/', '../')
      .replaceAll('/data', '.')
      .replaceAll('redis-server', serverBinary());
    // Without a DNS cache, the probe's wait for it would only hide whether it also waits for the synchronization.
    this.#manifest = this.#dnsLagMs > 0 ? local : local.replace(/min_uptime=\d+/, 'min_uptime=0');
  }

  async startAll(): Promise<void> {
    if (this.#manifest.includes('podManagementPolicy: Parallel'))
      await Promise.all(ordinals.map((n) => this.startPod(n)));
    else for (const n of ordinals) await this.startPod(n);
  }

  /** Resolves when the pod is ready. */
  async startPod(n: number): Promise<void> {
    const pod = await this.#network.createPod(`redis-${n}.redis`, { dnsLagMs: this.#dnsLagMs });
    this.#pods.set(n, pod);
    this.#manifests.set(n, this.#manifest);
    await this.#prepareVolumes(n);
    for (const container of containers) pod.run(...this.#enter(n, container), 'sh', `../${container}.sh`);
    for (const kind of ['startup', 'readiness'] as const) await eventually(() => this.probe(n, kind), wait);
    this.#ready.add(pod);
  }

  /** Rejects if a probe of this kind fails. */
  async probe(n: number, kind: 'startup' | 'readiness'): Promise<void> {
    for (const [, list = ''] of this.#manifest.matchAll(new RegExp(`${kind}Probe:\\s+exec.*\\[(.*)\\]`, 'g')))
      await this.exec(n, 'redis', list.replaceAll(',', ''));
  }

  /** Only `terminate` runs the hooks. */
  async stopPod(n: number, how: 'terminate' | 'vanish'): Promise<void> {
    const pod = this.#pod(n);
    this.#ready.delete(pod);
    if (how === 'terminate') await Promise.all(containers.map((one) => this.exec(n, one, hooks[one])));
    this.#pods.delete(n);
    await pod[how]();
    this.#network.removeRecord(pod);
  }

  /** Rejects unless the running sentinels agree on a running master. */
  async master(): Promise<Address> {
    const query = 'SENTINEL GET-MASTER-ADDR-BY-NAME mymaster';
    const views = new Set(
      await Promise.all([...this.#pods.keys()].map((n) => this.send(n, 'sentinel', query))),
    );
    if (views.size > 1) throw new Error(`The sentinels disagree: ${[...views].join(' and ')}`);
    return { host: this.#pod(Number(/\d/.exec([...views].join()))).ip, port: ports.redis };
  }

  async send(n: number, container: Container, command: string): Promise<string> {
    using client = await connectRedis({
      host: this.#pod(n).ip,
      port: ports[container],
      timeoutMs: 5000,
      ...login,
    });
    return JSON.stringify(await client.command(...command.split(' '))).replaceAll('"', '');
  }

  async waitFor(n: number, container: Container, command: string, reply: RegExp): Promise<void> {
    await eventually(async () => assert.match(await this.send(n, container, command), reply), wait);
  }

  /** Runs a shell line in a container, and returns its output. */
  async exec(n: number, container: Container, line: string): Promise<string> {
    const [program = '', ...args] = [...this.#pod(n).exec, ...this.#enter(n, container)];
    return (await run(program, [...args, 'sh', '-c', line])).stdout;
  }

  deleteVolume(n: number): void {
    for (const container of containers) rmSync(this.#volume(n, container), { recursive: true });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...this.#pods.keys()].map((n) => this.stopPod(n, 'vanish')));
  }

  #pod(n: number): Pod {
    return this.#pods.get(n) ?? assert.fail(`redis-${n} is not running.`);
  }

  #volume(n: number, container: Container): string {
    return join(this.#folder, `redis-${n}`, container);
  }

  /** Creates volumes that belong to root and ignore `fsGroup`, writes the scripts, and runs the init container. */
  async #prepareVolumes(n: number): Promise<void> {
    const [, init] = /initContainers:.*?command: \[(.*?)\]/s.exec(this.#manifest) ?? [];
    for (const container of containers) {
      const cwd = this.#volume(n, container);
      mkdirSync(cwd, { recursive: true });
      if (init) await run('sh', ['-c', init.replaceAll(',', '')], { cwd });
    }
    for (const [, name = '', text = ''] of this.#manifest.matchAll(/(\w+\.sh): \|\n((?: {4}.*\n)+)/g))
      writeFileSync(join(this.#folder, `redis-${n}`, name), text.replaceAll(/^ {4}/gm, ''));
  }

  /** A command that runs its arguments in a container's volume, with the user and the Secret of its pod. */
  #enter(n: number, container: Container): string[] {
    const manifest = this.#manifests.get(n) ?? '';
    const [, user = '0'] = /runAsUser: (\d+)/.exec(manifest) ?? [];
    const [, variable] = /name: (\w+)\s+valueFrom: \{ secretKeyRef/.exec(manifest) ?? [];
    const secret = variable ? [`${variable}=${login.password}`] : [];
    const asUser = ['setpriv', `--reuid=${user}`, `--regid=${user}`, '--clear-groups'];
    return ['env', '-C', this.#volume(n, container), `POD=redis-${n}`, ...secret, ...asUser];
  }
}
