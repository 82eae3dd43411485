import type { Address } from '../wire/address.ts';
import type { Reservations } from '../process/ports.ts';
import { type ProxyMode, TcpProxy } from '../wire/tcp-proxy.ts';

/** The addresses of a member. */
export interface MemberAddresses {
  /** The announced address: that of the proxy, if there is one. */
  readonly announce: Address;
  /** The address that the server itself listens on. */
  readonly listen: Address;
  /** The source address of its outgoing connections, if it has a distinct one. */
  readonly source: string | undefined;
}

/** How members are addressed: by different ports on one host, or by different hosts with the same port. */
export type Addressing = 'ports' | 'hosts';

/** Which side of a partition the clients are on. */
export type ClientSide = 'outside' | 'inside' | 'both';

/** A group of members that is isolated from the rest. */
interface Partition {
  readonly inside: ReadonlySet<MemberAddresses>;
  readonly mode: ProxyMode;
  readonly clients: ClientSide;
}

// Linux routes all of 127.0.0.0/8 to loopback. Other systems route only the configured addresses.
export const hasManyLoopbacks: boolean = process.platform === 'linux';
const privateHosts = 128;

/** The options of a cluster that concern addresses. */
export interface NetworkOptions {
  readonly addressing: Addressing;
  readonly host: string;
  readonly hostname?: string | undefined;
  readonly proxied: boolean;
}

/** Assigns addresses to members, and runs the proxies through which members and clients reach each other. */
export class Network {
  readonly #reservations: Reservations;
  readonly #options: NetworkOptions;
  readonly #proxies = new Map<MemberAddresses, TcpProxy>();
  readonly #partitions: Partition[] = [];
  readonly #sharedPorts: Partial<Record<'node' | 'sentinel', Promise<number>>> = {};
  #prefix: string | undefined;
  #members = 0;

  constructor(reservations: Reservations, options: NetworkOptions) {
    this.#reservations = reservations;
    this.#options = options;
  }

  /** Assigns the addresses of a new member, and starts its proxy if the cluster is proxied. */
  async allocate(kind: 'node' | 'sentinel', port?: number): Promise<MemberAddresses> {
    this.#members += 1;
    const number = this.#members;
    const { addressing, hostname, proxied } = this.#options;
    const open = addressing === 'hosts' ? await this.#host(kind, number) : await this.#port(port);
    const announce = { host: hostname ?? open.host, port: open.port };
    if (!proxied) return { announce, listen: open, source: undefined };
    const addresses: MemberAddresses = { announce, ...(await this.#privateAddresses(number)) };
    const proxy = new TcpProxy({ to: addresses.listen }, (source) => this.#modeBetween(source, addresses));
    this.#proxies.set(addresses, proxy);
    await proxy.listen(open);
    return addresses;
  }

  /** Isolates the members in `inside`. `drop` resets the open connections and then acts as a black hole. */
  async isolate(
    inside: ReadonlySet<MemberAddresses>,
    mode: 'blackhole' | 'drop' | 'refuse',
    clients: ClientSide,
  ): Promise<void> {
    const first: Partition = { inside, clients, mode: mode === 'drop' ? 'refuse' : mode };
    this.#partitions.push(first);
    await this.#refresh();
    if (mode !== 'drop') return;
    this.#partitions.splice(this.#partitions.indexOf(first), 1, { inside, clients, mode: 'blackhole' });
    await this.#refresh();
  }

  /** Ends all partitions. */
  async heal(): Promise<void> {
    this.#partitions.length = 0;
    await this.#refresh();
  }

  proxy(addresses: MemberAddresses): TcpProxy | undefined {
    return this.#proxies.get(addresses);
  }

  async close(): Promise<void> {
    await Promise.all([...this.#proxies.values()].map((proxy) => proxy.close()));
  }

  async #port(port?: number): Promise<Address> {
    const { host } = this.#options;
    return { host, port: port ?? (await this.#reservations.port(host)) };
  }

  async #host(kind: 'node' | 'sentinel', number: number): Promise<Address> {
    const host = this.#loopback(number);
    // No other cluster uses this network, so a port that is free on one of its hosts is free on all.
    this.#sharedPorts[kind] ??= this.#reservations.port(host);
    return { host, port: await this.#sharedPorts[kind] };
  }

  /** Behind a proxy, the server listens on a different address than it announces, as behind a NAT. */
  async #privateAddresses(number: number): Promise<Omit<MemberAddresses, 'announce'>> {
    if (!hasManyLoopbacks) return { listen: await this.#port(), source: undefined };
    const host = this.#loopback(privateHosts + number);
    return { listen: { host, port: await this.#reservations.port(host) }, source: host };
  }

  #loopback(number: number): string {
    this.#prefix ??= this.#reservations.network();
    return `${this.#prefix}${number}`;
  }

  async #refresh(): Promise<void> {
    const sources = ['', ...[...this.#proxies.keys()].map((addresses) => addresses.source ?? '')];
    const refresh = async ([addresses, proxy]: [MemberAddresses, TcpProxy]): Promise<void> => {
      const others = sources.filter((source) => source === '' || source !== addresses.source);
      const closed = others.every((source) => this.#modeBetween(source, addresses) === 'refuse');
      await proxy.setMode(closed ? 'refuse' : 'pass');
    };
    await Promise.all([...this.#proxies].map(refresh));
  }

  #modeBetween(source: string, target: MemberAddresses): ProxyMode {
    const from = this.#proxies.keys().find((addresses) => addresses.source === source);
    return this.#partitions.find((partition) => separates(partition, from, target))?.mode ?? 'pass';
  }
}

function separates(
  { inside, clients }: Partition,
  from: MemberAddresses | undefined,
  target: MemberAddresses,
): boolean {
  if (from) return inside.has(from) !== inside.has(target);
  return clients !== 'both' && inside.has(target) !== (clients === 'inside');
}
