import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { argument } from '../cluster/config-file.ts';
import { eventually } from '../eventually.ts';
import { serverBinary } from '../process/server-binary.ts';
import type { Address } from '../wire/address.ts';
import { connectRedis } from '../wire/redis-client.ts';
import { type Reply, toList, toText } from '../wire/resp.ts';
import type { Pod, PodNetwork } from './pod-network.ts';

const nodePort = 6379;
const sentinelPort = 26379;
const size = 3;
const wait = { timeoutMs: 60_000, intervalMs: 200 };

/**
 * Three pods, each with a Redis node and a sentinel, as the common Helm charts deploy them. They announce host names,
 * keep their data and the sentinel's configuration on a volume, and have a `down-after-milliseconds` of 5000.
 */
export class RedisStatefulSet implements AsyncDisposable {
  /** The master's name in the sentinels' configuration. */
  readonly name: string = 'mymaster';
  /** The Service in front of the sentinels. */
  readonly service: Address;
  readonly #network: PodNetwork;
  readonly #setName: string;
  /** The running pods by ordinal. */
  readonly #pods = new Map<number, Pod>();

  private constructor(network: PodNetwork, setName: string) {
    this.#network = network;
    this.#setName = setName;
    const host = network.createService(`${setName}-sentinel`, () => [...this.#pods.values()]);
    this.service = { host, port: sentinelPort };
  }

  /** Resolves when a failover would work. Pod 0 is the master. */
  static async start(network: PodNetwork, setName: string): Promise<RedisStatefulSet> {
    const set = new RedisStatefulSet(network, setName);
    for (let ordinal = 0; ordinal < size; ordinal++) await set.startPod(ordinal);
    await set.settled();
    return set;
  }

  /** Creates a pod, with the volume of its predecessor. Its node replicates the master that the sentinels report. */
  async startPod(ordinal: number): Promise<void> {
    const pod = await this.#network.createPod(`${this.#setName}-${ordinal}.${this.#setName}`);
    const master = this.#pods.size > 0 ? (await this.#masterPod()).host : pod.host;
    const volume = join(this.#network.folder, pod.host);
    mkdirSync(volume, { recursive: true });
    const [nodeFile, sentinelFile] = [join(volume, 'redis.conf'), join(volume, 'sentinel.conf')];
    writeFileSync(nodeFile, nodeConfig(volume, pod.host, master));
    if (!existsSync(sentinelFile)) writeFileSync(sentinelFile, sentinelConfig(pod.host, this.name, master));
    pod.run(serverBinary(), nodeFile);
    await eventually(() => command(pod, nodePort, 'PING'), { ...wait, what: `the node of ${pod.host}` });
    pod.run(serverBinary(), sentinelFile, '--sentinel');
    await eventually(() => command(pod, sentinelPort, 'PING'), {
      ...wait,
      what: `the sentinel of ${pod.host}`,
    });
    this.#pods.set(ordinal, pod);
  }

  /** Deletes a pod gracefully. If it is the master, its `preStop` hook first runs a planned failover. */
  async deletePod(ordinal: number): Promise<void> {
    const pod = this.#takePod(ordinal);
    if ((await this.#reportedMaster(pod)) === pod.host) {
      await eventually(() => command(pod, sentinelPort, 'SENTINEL', 'FAILOVER', this.name), {
        ...wait,
        what: 'a failover to start',
      });
      await eventually(() => this.#masterPod(), {
        ...wait,
        intervalMs: 1000,
        what: 'the failover to finish',
      });
    }
    await pod.terminate();
    this.#network.removeRecord(pod);
  }

  /** Simulates the loss of a pod's machine: its packets are dropped, and its DNS record remains for now. */
  async losePod(ordinal: number): Promise<Pod> {
    const pod = this.#takePod(ordinal);
    await pod.vanish();
    return pod;
  }

  /** Waits until the running sentinels agree on a running master, and returns its IP address. */
  async master(): Promise<Address> {
    const pod = await eventually(() => this.#masterPod(), { ...wait, what: 'a master' });
    return { host: pod.ip, port: nodePort };
  }

  /** Waits until every sentinel has the quorum and sees all other running nodes as connected replicas. */
  async settled(): Promise<void> {
    const check = async (pod: Pod): Promise<void> => {
      const quorum = toText(await command(pod, sentinelPort, 'SENTINEL', 'CKQUORUM', this.name));
      const replicas = toList(await command(pod, sentinelPort, 'SENTINEL', 'REPLICAS', this.name));
      const healthy = replicas
        .map((row) => toList(row).map(toText).join(' '))
        .filter((row) => / flags slave .* master-link-status ok /.test(row));
      if (!quorum.startsWith(`OK ${this.#pods.size} `) || healthy.length < this.#pods.size - 1) {
        throw new Error(`${pod.host} sees ${healthy.length} connected replicas, and reports: ${quorum}`);
      }
    };
    await eventually(() => Promise.all([...this.#pods.values()].map(check)), {
      ...wait,
      what: 'the pods to settle',
    });
  }

  /** Kills all pods. */
  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...this.#pods.keys()].map((ordinal) => this.losePod(ordinal)));
  }

  /** @internal */
  pod(ordinal: number): Pod {
    const pod = this.#pods.get(ordinal);
    if (!pod) throw new Error(`Pod ${ordinal} of ${this.#setName} is not running.`);
    return pod;
  }

  /** Removes a pod from the Service. */
  #takePod(ordinal: number): Pod {
    const pod = this.pod(ordinal);
    this.#pods.delete(ordinal);
    return pod;
  }

  /** @throws unless all running sentinels report the same running pod */
  async #masterPod(): Promise<Pod> {
    const pods = [...this.#pods.values()];
    const reported = await Promise.all(pods.map((pod) => this.#reportedMaster(pod)));
    const master = pods.find(({ host }) => reported.every((one) => one === host));
    if (!master)
      throw new Error(`the sentinels do not agree on a running master; they report [${reported.join(', ')}]`);
    return master;
  }

  async #reportedMaster(pod: Pod): Promise<string> {
    return toText(
      toList(await command(pod, sentinelPort, 'SENTINEL', 'GET-MASTER-ADDR-BY-NAME', this.name))[0],
    );
  }
}

async function command(pod: Pod, port: number, ...args: readonly string[]): Promise<Reply> {
  using client = await connectRedis({ host: pod.ip, port, timeoutMs: 5000 });
  return await client.command(...args);
}

function nodeConfig(volume: string, host: string, master: string): string {
  return `dir ${argument(volume)}
protected-mode no
appendonly yes
appendfsync no
repl-diskless-sync no
replica-announce-ip ${argument(host)}
${master === host ? '' : `replicaof ${argument(master)} ${nodePort}`}
`;
}

function sentinelConfig(host: string, name: string, master: string): string {
  return `port ${sentinelPort}
protected-mode no
sentinel resolve-hostnames yes
sentinel announce-hostnames yes
sentinel announce-ip ${argument(host)}
sentinel monitor ${name} ${argument(master)} ${nodePort} 2
sentinel down-after-milliseconds ${name} 5000
sentinel failover-timeout ${name} 10000
`;
}
