import { type ChildProcess, execFile, spawn } from 'node:child_process';
import type { Socket } from 'node:dgram';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { startDnsServer } from './dns.ts';

const gateway = '10.244.0.1';
const domain = 'default.svc.cluster.local';
const gracePeriodMs = 10_000;

/** Options of {@link PodNetwork.createPod}. */
export interface PodOptions {
  /**
   * Simulates a stale DNS cache: the pod sees the DNS records as they were this many milliseconds ago.
   * Default: 0.
   */
  readonly dnsLagMs?: number | undefined;
}

/** A network namespace with an IP address and a DNS name. Get one from {@link PodNetwork.createPod}. */
export class Pod {
  /** Its fully qualified name. */
  readonly host: string;
  readonly ip: string;
  /** A command that runs its arguments inside the pod. */
  readonly exec: readonly string[];
  readonly #id: string;
  readonly #processes = new Set<ChildProcess>();

  /** @internal */
  constructor(id: string, host: string, ip: string) {
    this.#id = id;
    this.host = host;
    this.ip = ip;
    this.exec = ['ip', 'netns', 'exec', id];
  }

  /** Starts a program in the pod. */
  run(...command: readonly string[]): void {
    const child = spawn('ip', [...this.exec.slice(1), ...command], { stdio: 'ignore' });
    this.#processes.add(child.on('exit', () => this.#processes.delete(child)));
  }

  /** Sends `SIGTERM`, and `SIGKILL` after the grace period, as the kubelet does. Then removes the pod's address. */
  async terminate(): Promise<void> {
    const timer = setTimeout(() => void this.#signal('SIGKILL'), gracePeriodMs);
    await this.#signal('SIGTERM').finally(() => clearTimeout(timer));
    await this.vanish();
  }

  /** Removes the pod from the network before its processes die, so that its peers get no FIN or reset. */
  async vanish(): Promise<void> {
    await runIp('link', 'delete', this.#id);
    await this.#signal('SIGKILL');
  }

  async #signal(signal: NodeJS.Signals): Promise<void> {
    await Promise.all(
      [...this.#processes].map((child) => {
        child.kill(signal);
        return once(child, 'exit');
      }),
    );
  }
}

/**
 * A routed pod network with cluster DNS. Every pod gets a new address, and packets to an unused address are dropped
 * silently. The calling process is the router and can reach all pods.
 */
export class PodNetwork implements Disposable {
  /** A temporary folder, for the volumes of pods. */
  readonly folder: string;
  /** The history of each name, oldest first. */
  readonly #records = new Map<string, { readonly atMs: number; readonly ip: string | undefined }[]>();
  readonly #services = new Map<string, () => readonly Pod[]>();
  readonly #dnsLagMs = new Map<string, number>();
  #dns: Socket | undefined;
  #pods = 0;
  #serviceLookups = 0;

  private constructor(folder: string) {
    this.folder = folder;
  }

  /** Sets up the network. Call it once, with the folder that `enterSandbox()` returns. */
  static async start(folder: string): Promise<PodNetwork> {
    if (process.pid !== 1)
      throw new Error('PodNetwork would reconfigure the host. Call enterSandbox() first.');
    const network = new PodNetwork(folder);
    const resolvConf = join(folder, 'resolv.conf');
    writeFileSync(
      resolvConf,
      `nameserver ${gateway}\nsearch ${domain} svc.cluster.local cluster.local\noptions ndots:5\n`,
    );
    await run('mount', ['--bind', resolvConf, '/etc/resolv.conf']);
    mkdirSync('/run/netns', { recursive: true });
    await run('mount', ['-t', 'tmpfs', 'tmpfs', '/run/netns']);
    writeFileSync('/proc/sys/net/ipv4/ip_forward', '1');
    await runIp('link', 'set', 'lo', 'up');
    await runIp('address', 'add', `${gateway}/32`, 'dev', 'lo');
    await runIp('route', 'add', 'blackhole', 'default');
    network.#dns = await startDnsServer(gateway, 53, (name, source) => network.#lookup(name, source));
    return network;
  }

  /** Creates a pod and its DNS record. A pod that replaces another has the same name and a new address. */
  async createPod(name: string, { dnsLagMs = 0 }: PodOptions = {}): Promise<Pod> {
    const number = ++this.#pods;
    const id = `pod${number}`;
    const pod = new Pod(id, `${name}.${domain}`, `10.244.${1 + (number >> 7)}.${1 + (number & 127)}`);
    await runIp('netns', 'add', id);
    await runIp('link', 'add', id, 'up', 'type', 'veth', 'peer', 'name', 'eth0', 'netns', id);
    await runIp('route', 'add', pod.ip, 'dev', id);
    for (const device of ['lo', 'eth0']) await runIp('-n', id, 'link', 'set', device, 'up');
    await runIp('-n', id, 'address', 'add', `${pod.ip}/32`, 'dev', 'eth0');
    await runIp('-n', id, 'route', 'add', 'default', 'via', gateway, 'dev', 'eth0', 'onlink');
    this.#dnsLagMs.set(pod.ip, dnsLagMs);
    this.#setRecord(pod.host, pod.ip);
    return pod;
  }

  /** Removes a pod's DNS record. */
  removeRecord({ host }: Pod): void {
    this.#setRecord(host, undefined);
  }

  /** Creates a name that resolves to each of the ready pods in turn, and returns it. */
  createService(name: string, readyPods: () => readonly Pod[]): string {
    this.#services.set(`${name}.${domain}`, readyPods);
    return `${name}.${domain}`;
  }

  /** Stops the DNS server. The pods are removed with the sandbox. */
  [Symbol.dispose](): void {
    this.#dns?.close();
  }

  #setRecord(host: string, address: string | undefined): void {
    const history = this.#records.get(host);
    // A new name resolves immediately for every pod, because no DNS cache can hold an older record for it.
    if (history) history.push({ atMs: performance.now(), ip: address });
    else this.#records.set(host, [{ atMs: -Infinity, ip: address }]);
  }

  #lookup(name: string, source: string): string | undefined {
    const ready = this.#services.get(name)?.();
    if (ready) return ready[this.#serviceLookups++ % ready.length]?.ip;
    const asOfMs = performance.now() - (this.#dnsLagMs.get(source) ?? 0);
    return this.#records.get(name)?.findLast(({ atMs }) => atMs <= asOfMs)?.ip;
  }
}

const run = promisify(execFile);

async function runIp(...args: readonly string[]): Promise<void> {
  await run('ip', args);
}
