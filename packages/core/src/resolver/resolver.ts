import type { Socket } from 'node:net';
import type { NodeAddress } from '../address.ts';
import { now } from '../clock.ts';
import { closingController } from '../closing.ts';
import { accessBrand, hasBrand, resolverBrand } from '../brand.ts';
import { Emitter } from '../emitter.ts';
import { asSwitchmasterError, isSwitchmasterError, SwitchmasterError } from '../errors.ts';
import { WaitingRoom } from '../waiting.ts';
import type { ResolverEvents } from '../judgement/events.ts';
import type { Follower, FollowerCall } from '../judgement/follower.ts';
import type { NodeRole } from '../judgement/node-role.ts';
import type { Preference } from '../nodes/preference.ts';
import type { Replica } from '../judgement/sentinel-messages.ts';
import type { TopologySnapshot } from '../judgement/snapshot.ts';
import { connect } from '../nodes/connect.ts';
import { ClientSockets } from '../nodes/client-sockets.ts';
import type { Source } from '../nodes/source.ts';
import { currentCredentials } from '../wire/connection.ts';
import { checkPreference, connectRole } from '../options/client.ts';
import type { Deployment, ResolverOptions } from '../options/contract.ts';
import { checkResolverOptions, type CheckedResolverOptions } from '../options/deployment.ts';
import type { NodeAccess } from '../options/server.ts';
import { isSentinelSet } from '../sentinels/contract.ts';
import { shareAuthority, type Authority, type SharedAuthority } from './authority.ts';
import type { ConnectOptions, MasterOptions, Resolver } from './contract.ts';
import { Followers } from './followers.ts';
import { MasterWatch } from './master-watch.ts';

export type { ConnectOptions, MasterOptions, Resolver };

/**
 * Starts to watch a master through its sentinels. Only a waiting call keeps the process alive. Resolvers with the same
 * sentinels and settings share their connections. If the name is the same too, they share their topology.
 *
 * @throws SwitchmasterError `INVALID_OPTION`, at once.
 *
 * @example
 * const resolver = createResolver({ name: 'mymaster', sentinels: ['s1:26379', 's2:26379', 's3:26379'] });
 * const { host, port } = await resolver.master();
 *
 * @example
 * const resolver = createResolver(process.env.REDIS_URL ?? 'redis://localhost:6379'); // with Sentinel or without
 */
export function createResolver(deployment: Deployment): Resolver;
export function createResolver(options: ResolverOptions): Resolver;
export function createResolver(options: Deployment): Resolver {
  return resolverWith(checkResolverOptions(options));
}

export function resolverWith(options: CheckedResolverOptions): Resolver {
  return new MasterResolver(options);
}

/** Whether `value` is a {@link Resolver}, also one made by another copy of this package. */
export function isResolver(value: unknown): value is Resolver {
  return hasBrand(value, resolverBrand);
}

class MasterResolver implements Resolver {
  readonly [resolverBrand] = true as const;
  readonly name: string;
  readonly database: number | undefined;
  readonly prefer: Preference | undefined;
  readonly #options: CheckedResolverOptions;
  readonly #shared: SharedAuthority | undefined;
  readonly #emitter = new Emitter<ResolverEvents>();
  readonly #followers: Followers;
  readonly #waiting = new WaitingRoom();
  readonly #toldOfFirst = new Set<SwitchmasterError['code']>();
  readonly #sockets = new ClientSockets();
  readonly #watch: MasterWatch;
  readonly #undo: (() => void)[];
  readonly #closing = closingController();
  #lastTopology: TopologySnapshot | undefined;

  constructor(options: CheckedResolverOptions) {
    this.name = options.name;
    this.database = options.database;
    this.prefer = options.prefer;
    this.#options = options;
    this.#shared = isSentinelSet(options.authority) ? undefined : shareAuthority(options.authority);
    const authority = this.#shared?.authority ?? (options.authority as unknown as Authority);
    this.#followers = new Followers((error) => this.#fail(error));
    this.#watch = MasterWatch.of(authority, options);
    this.#undo = [
      this.#watch.join({
        command: (call) => this.#command(call),
        prepare: (finishWithinMs) => this.#followers.prepare(finishWithinMs),
        tell: (name, event) => this.#emitter.emit(name, event),
        unreachable: (error) => this.#tellOfFirst(error),
        useless: (address, why) =>
          why === 'elsewhere'
            ? this.#sockets.cut(address)
            : this.#sockets.cutSilent(address, options.commandTimeoutMs / 2),
        judged: () => this.#waiting.check(),
      }),
      authority.on('sentinel', (event) => {
        this.#emitter.emit('sentinel', event);
        if (event.error) this.#emitter.emit('error', event.error);
      }),
    ];
  }

  get topology(): TopologySnapshot {
    return this.#lastTopology ?? this.#watch.snapshot;
  }

  master({ signal, waitForName = false }: MasterOptions = {}): Promise<NodeAddress> {
    return this.#waiting.wait(
      () => this.#ready(waitForName),
      signal,
      () => this.#diagnose(),
    );
  }

  replicas(): readonly Replica[] {
    return this.topology.replicas.filter((replica) => replica.healthy);
  }

  mapAddress(address: NodeAddress): NodeAddress {
    return this.#options.mapAddress(address);
  }

  async connect({
    role,
    prefer,
    signal,
    attempt,
    waitForName = false,
  }: ConnectOptions = {}): Promise<Socket> {
    const wanted = { role: connectRole(role), prefer: checkPreference(prefer) ?? this.prefer, attempt };
    if (waitForName) await this.master({ signal, waitForName });
    return connect(this.#source(), wanted, signal);
  }

  async [accessBrand](): Promise<NodeAccess> {
    const { node, credentialsTimeoutMs } = this.#options;
    const source = { credentials: node.credentials, credentialsTimeoutMs };
    return { ...(await currentCredentials(source, this.#closing.signal)), tls: node.tls };
  }

  follow(follower: Follower): () => void {
    if (this.#isClosed) throw this.#closedError();
    return this.#followers.add(follower);
  }

  suspect(address: NodeAddress, error?: unknown): void {
    const type = isWantOfReplicas(error) ? 'lacks-replicas' : 'suspect';
    if (!this.#isClosed) this.#watch.observe({ type, address });
  }

  on<Name extends keyof ResolverEvents>(
    name: Name,
    listener: (event: ResolverEvents[Name]) => void,
  ): () => void {
    return this.#emitter.on(name, listener);
  }

  off<Name extends keyof ResolverEvents>(name: Name, listener: (event: ResolverEvents[Name]) => void): void {
    this.#emitter.off(name, listener);
  }

  async close(): Promise<void> {
    if (this.#isClosed) return;
    this.#closing.abort(this.#closedError());
    this.#followers.clear();
    this.#sockets.close();
    this.#lastTopology = Object.freeze({ ...this.#watch.snapshot, phase: 'closed' });
    for (const undo of this.#undo) undo();
    this.#waiting.rejectAll(this.#closedError());
    this.#emitter.emit('topology', this.#lastTopology);
    this.#emitter.clear();
    await this.#shared?.release();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  /** Made for each call of `connect()`, since every client has a resolver and would keep these functions. */
  #source(): Source {
    return {
      closing: this.#closing.signal,
      master: (signal) => this.master({ signal }),
      isOpen: (address) => !this.#isClosed && this.#watch.isOpen(address),
      openMaster: () => this.#ready(),
      nodeToTry: () => this.#watch.nodeToTry(),
      whyNoneNamed: () => this.#watch.whyNoneNamed(),
      wait: (look, signal) => this.#waiting.wait(look, signal, () => this.#diagnose()),
      placesToRead: () => this.#watch.placesToRead(),
      endpoint: (address) => this.#watch.endpoint(address, this.#options),
      handOut: (socket, role) => {
        this.#sockets.add(socket);
        if (role === 'replica') this.#watch.readers.add(socket);
      },
      suspect: (address) => this.suspect(address),
      explain: (address, error) => this.#watch.explain(address, error),
      learn: (address, role) => this.#learn(address, role),
      diagnose: () => this.#diagnose(),
    };
  }

  #ready(waitForName = false): NodeAddress | undefined {
    if (this.#isClosed) throw this.#closedError();
    try {
      return this.#watch.openMaster();
    } catch (error) {
      if (waitForName && isSwitchmasterError(error) && error.code === 'NAME_UNKNOWN') return undefined;
      throw error;
    }
  }

  #learn(address: NodeAddress, role: NodeRole): void {
    if (this.#isClosed) return;
    if (!this.topology.master) this.suspect(address);
    this.#watch.observe({ type: 'role', address, role });
  }

  get #isClosed(): boolean {
    return this.#closing.signal.aborted;
  }

  #diagnose(): SwitchmasterError {
    return this.#isClosed ? this.#closedError() : this.#watch.diagnose();
  }

  #closedError(): SwitchmasterError {
    return new SwitchmasterError('CLOSED', `the resolver of '${this.name}' was closed`);
  }

  #command(call: FollowerCall): void {
    const ended = call.type !== 'hold' && this.#emitter.hears('resume') ? this.#followers.waiting : undefined;
    this.#followers.tell(call);
    if (ended) this.#emitter.emit('resume', Object.freeze({ name: this.name, ...ended, at: now() }));
  }

  /** Until there is a first master, this error is the only news for callers that wait. */
  #tellOfFirst(cause: Error): void {
    const error = asSwitchmasterError(cause, 'MASTER_UNREACHABLE');
    if (this.topology.master || this.#toldOfFirst.has(error.code)) return;
    this.#toldOfFirst.add(error.code);
    this.#fail(error);
  }

  #fail(error: unknown): void {
    this.#emitter.emit('error', asSwitchmasterError(error, 'PROTOCOL_ERROR'));
  }
}

function isWantOfReplicas(error: unknown): boolean {
  return error instanceof Error && /\bNOREPLICAS\b/.test(error.message);
}
