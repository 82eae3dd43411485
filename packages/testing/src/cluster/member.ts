import { formatAddress } from '../wire/address.ts';
import type { ClusterTls } from './cluster-options.ts';
import type { Credentials } from './config-file.ts';
import type { MemberAddresses } from './network.ts';
import { connectRedis, type RedisClient, type RedisClientOptions } from '../wire/redis-client.ts';
import type { ProcessState, RedisProcess } from '../process/redis-process.ts';
import { type Reply, toList } from '../wire/resp.ts';

/** What a cluster gives to its members. */
export interface MemberOptions {
  readonly addresses: MemberAddresses;
  readonly process: RedisProcess;
  readonly credentials: Credentials | undefined;
  readonly tls: ClusterTls | undefined;
}

/** One server of a cluster: a {@link ClusterNode} or a {@link ClusterSentinel}. */
export abstract class Member {
  /** The host to give to a client. */
  readonly host: string;
  /** The port to give to a client. */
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

  /** @deprecated Use `addresses`. */
  get place(): MemberAddresses {
    return this.addresses;
  }

  /** Undefined while it is stopped. */
  get pid(): number | undefined {
    return this.process.pid;
  }

  /** `running`, `frozen` or `stopped`. */
  get state(): ProcessState {
    return this.process.state;
  }

  /**
   * Connects to the server itself, past the proxy: it works in a partition as well. Close it when done.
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
    // Any certificate will do: a test may have given the server a wrong one on purpose.
    const tls = { ...this.#tls, anyCertificate: true };
    return connectRedis({ ...this.addresses.listen, ...this.#credentials, ...tls, ...options });
  }

  /**
   * Sends one command on a connection of its own.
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
  /** The name of the group of a master and its replicas, as the sentinels know it. */
  readonly name: string;

  /** @internal */
  constructor(name: string, options: MemberOptions) {
    super(options);
    this.name = name;
  }

  /** What the node says it is. */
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
