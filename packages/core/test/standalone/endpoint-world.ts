import { once } from 'node:events';
import { connect, type LookupFunction, type Socket } from 'node:net';
import { startFakeNode, startProxy, type Address, type FakeNode } from '@switchmaster/testing';
import { addressOnly, loopback } from '../support/index.ts';

/* Four fake nodes without Sentinel, an endpoint that leads to one of them, and the changes that operators make. */

/** A server process. Its address can be reused by another one. */
export interface Server {
  readonly runId: string;
  readonly node: FakeNode;
  /** `undefined` for a master. */
  master: Server | undefined;
  readonly isStranger: boolean;
  isUp: boolean;
}

export const changes = [
  'swap roles',
  'swap roles and move',
  'migrate',
  'migrate and move',
  'move',
  'migrate and move with a slow lookup',
  'stop',
  'start',
  'reuse the address',
  'remove the name',
  'fail the lookup',
  'close connections',
] as const;

export type Change = (typeof changes)[number];

export interface Setup {
  /** A host name of the nodes, or the IP address of a load balancer. */
  readonly endpoint: 'name' | 'balancer';
  readonly role: 'master' | 'replica';
}

export const slowLookupMs = 250;

const hostAt = (number: number): string => loopback.replace(/\d+$/, String(number));

export class World {
  /** The last server at each address. */
  readonly #servers: Server[] = [];
  readonly #started: Server[] = [];
  readonly #setup: Setup;
  #balancer: Awaited<ReturnType<typeof startProxy>> | undefined;
  #primary = 0;
  /** The index of the address to which the endpoint leads. */
  #target = 0;
  dns: 'works' | 'is slow' | 'ENOTFOUND' | 'EAI_AGAIN' = 'works';

  private constructor(setup: Setup) {
    this.#setup = setup;
  }

  static async start(setup: Setup): Promise<World> {
    const world = new World(setup);
    for (const index of [0, 1, 2, 3]) await world.#start(index, false);
    if (setup.endpoint === 'balancer')
      world.#balancer = await startProxy({ host: hostAt(9), to: addressOnly(world.target.node) });
    world.#moveTo(setup.role === 'master' ? 0 : 1);
    return world;
  }

  get endpoint(): Address {
    return this.#balancer ? addressOnly(this.#balancer) : { host: 'cache.test', port: this.target.node.port };
  }

  get target(): Server {
    return this.#at(this.#target);
  }

  get leadsToMaster(): boolean {
    return this.target.isUp && !this.target.master && !this.dns.startsWith('E');
  }

  /** The answer is the record at the start of the lookup. */
  readonly lookup: LookupFunction = (_name, options, done) => {
    const { dns: code, target } = this;
    const address = target.node.host;
    const reply = (): void => {
      if (code.startsWith('E')) done(Object.assign(new Error(code), { code }), []);
      else done(null, options.all ? [{ address, family: 4 }] : address, 4);
    };
    if (code === 'is slow') setTimeout(reply, slowLookupMs);
    else setImmediate(reply);
  };

  /** `choice` selects among the nodes. */
  async apply(change: Change, choice: number): Promise<void> {
    if (this.dns === 'is slow' || /\bmove\b/.test(change)) this.dns = 'works';
    if (change.startsWith('swap') || change.startsWith('migrate'))
      this.#promote(choice, change.startsWith('swap'));
    if (change.includes('and move'))
      this.#moveTo(this.#setup.role === 'master' ? this.#primary : this.#pick(choice, (one) => !!one.master));
    if (change === 'move') this.#moveTo(this.#pick(choice, (one) => !one.isStranger));
    if (change.endsWith('slow lookup')) this.dns = 'is slow';
    if (change === 'stop' || change === 'reuse the address') await this.#stop(this.target);
    if (change === 'remove the name' || change === 'reuse the address') this.dns = 'ENOTFOUND';
    if (change === 'fail the lookup') this.dns = 'EAI_AGAIN';
    if (change === 'reuse the address' && !this.#balancer) await this.#start(this.#target, true);
    if (change === 'start') await this.#restartAll();
    if (change === 'close connections') for (const { node } of this.#servers) node.dropConnections();
  }

  /** The server that a plain client reaches now. */
  async reachPlainly(): Promise<Server | undefined> {
    const socket = connect({ ...this.endpoint, lookup: this.lookup });
    return await this.identify(socket).finally(() => socket.destroy());
  }

  async identify(socket: Socket): Promise<Server | undefined> {
    socket.on('error', () => {}).write('*2\r\n$3\r\nGET\r\n$2\r\nid\r\n');
    const reply = await Promise.race([once(socket, 'data'), once(socket.resume(), 'close')]).catch(() => []);
    return this.#started.find(({ runId }) => String(reply[0]).includes(`\r\n${runId}\r\n`));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#balancer?.close();
    for (const { node } of this.#servers) await node.close();
  }

  #at(index: number): Server {
    return this.#servers[index] as Server;
  }

  #pick(choice: number, isSuitable: (server: Server) => boolean): number {
    const indexes = this.#servers.flatMap((one, index) => (one.isUp && isSuitable(one) ? [index] : []));
    return indexes[choice % indexes.length] ?? this.#target;
  }

  #moveTo(index: number): void {
    this.#target = index;
    if (this.#balancer) this.#balancer.to = addressOnly(this.target.node);
  }

  /** After a migration, the former master stays up as a master. */
  #promote(choice: number, demotes: boolean): void {
    const former = this.#at(this.#primary);
    const index = this.#pick(choice, (one) => !!one.master);
    const next = this.#at(index);
    if (!next.master || !next.isUp) return;
    this.#primary = index;
    for (const one of this.#servers)
      if (one.master || (demotes && one === former && !one.isStranger)) follow(one, next);
    follow(next, undefined);
  }

  async #stop(server: Server): Promise<void> {
    server.isUp = false;
    for (const one of this.#servers) if (one.master === server) one.node.link = 'connect';
    await server.node.close();
  }

  async #restartAll(): Promise<void> {
    for (const index of [this.#primary, 0, 1, 2, 3]) {
      if (this.#at(index).isStranger) await this.#stop(this.#at(index));
      if (!this.#at(index).isUp) await this.#start(index, false);
    }
    for (const one of this.#servers) if (one.master) follow(one, this.#at(this.#primary));
    this.dns = 'works';
  }

  async #start(index: number, isStranger: boolean): Promise<void> {
    const primary = isStranger || index === this.#primary ? undefined : this.#at(this.#primary);
    const address = { host: hostAt(index + 1), port: this.#servers[0]?.node.port };
    const node = await startFakeNode(address);
    const runId = `${'abcd'[index]}${this.#started.length}`;
    const info = `run_id:${runId}\r\nmaster_replid:${isStranger ? runId : 'shared'}\r\n`;
    node.reply('info', `$${info.length}\r\n${info}\r\n`);
    node.data.set('id', runId);
    const server: Server = { runId, node, master: undefined, isStranger, isUp: true };
    follow(server, primary);
    this.#started.push((this.#servers[index] = server));
  }
}

function follow(server: Server, master: Server | undefined): void {
  server.master = master;
  server.node.role = master ? 'replica' : 'master';
  server.node.link = master?.isUp ? 'connected' : 'connect';
  if (master) server.node.master = addressOnly(master.node);
}
