import { formatAddress } from '../wire/address.ts';
import type { ClusterTls } from './cluster-options.ts';
import type { Credentials } from './config-file.ts';
import type { MemberAddresses } from './network.ts';
import { connectRedis, type RedisClient, type RedisClientOptions } from '../wire/redis-client.ts';
import type { ProcessState, RedisProcess } from '../process/redis-process.ts';
import { type Reply, toList } from '../wire/resp.ts';

export interface MemberOptions {
  readonly addresses: MemberAddresses;
  readonly process: RedisProcess;
  readonly credentials: Credentials | undefined;
  readonly tls: ClusterTls | undefined;
}

/** One server of a cluster: a {@link ClusterNode} or a {@link ClusterSentinel}. */
export abstract class Member {
  /** The host that clients connect to. */
  readonly host: string;
  /** The port that clients connect to. */
  readonly port: number;
  /** `host:port`. */
  readonly address: string;
  /** @internal */
  readonly addresses: MemberAddresses;
  /** @internal */
  readonly process: RedisProcess;
  readonly #credentials: Credentials | undefined;
  readonly #tls: ClusterTls | undefined;

  /** @internal */
  constructor({ addresses, process, credentials, tls }: MemberOptions) {
    this.host = addresses.announce.host;
    this.port = addresses.announce.port;
    this.address = formatAddress(addresses.announce);
    this.addresses = addresses;
    this.process = process;
    this.#credentials = credentials;
    this.#tls = tls;
  }

  /** The process ID, or `undefined` while it is stopped. */
  get pid(): number | undefined {
    return this.process.pid;
  }

  /** `running`, `frozen` or `stopped`. */
  get state(): ProcessState {
    return this.process.state;
  }

  /** @internal The server's own address, credentials and certificate. */
  get connectOptions(): RedisClientOptions {
    return { ...this.addresses.listen, ...this.#credentials, ...this.#tls };
  }

  /**
   * Connects directly to the server, bypassing its proxy, so this also works during a partition. Close the client when
   * done.
   *
   * @example
   * ```ts
   * using client = await node.client();
   * await client.command('SET', 'key', 'value');
   * ```
   */
  client(
    options: Pick<RedisClientOptions, 'timeoutMs' | 'onMessage' | 'onClose'> = {},
  ): Promise<RedisClient> {
    // Accept any certificate, because a test may have configured a bad one on purpose.
    return connectRedis({ ...this.connectOptions, anyCertificate: true, ...options });
  }

  /**
   * Sends one command on a new connection.
   *
   * @example
   * ```ts
   * await node.command('CONFIG', 'SET', 'maxmemory', '10mb');
   * ```
   */
  async command(...args: readonly (string | number)[]): Promise<Reply> {
    using client = await this.client();
    return await client.command(...args);
  }
}

/** A Redis node of a cluster. */
export class ClusterNode extends Member {
  /** The master name under which the sentinels monitor it. */
  readonly name: string;

  /** @internal */
  constructor(name: string, options: MemberOptions) {
    super(options);
    this.name = name;
  }

  /** The role that the node reports. */
  async role(): Promise<'master' | 'replica'> {
    return toList(await this.command('ROLE'))[0] === 'master' ? 'master' : 'replica';
  }
}

/** A sentinel of a cluster. */
export class ClusterSentinel extends Member {
  /** Its run id, 40 hexadecimal digits. */
  readonly id: string;

  /** @internal */
  constructor(id: string, options: MemberOptions) {
    super(options);
    this.id = id;
  }
}
