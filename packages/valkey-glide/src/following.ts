import {
  createClientFactory,
  sameAddress,
  ScanCursors,
  SwitchmasterError,
  type ClientFactory,
  type Deployment,
  type NodeAddress,
  type NodeConnectionOptions,
  type Resolver,
  type RunOptions,
} from '@switchmaster/core';
import { ResolverLease } from '@switchmaster/core/adapter';
import { validate } from '@switchmaster/core/internal';
import {
  ClosingError,
  GlideClient,
  ProtocolVersion,
  type GlideClientConfiguration,
  type PubSubMsg,
} from '@valkey/valkey-glide';
import { securityOf, serverOptionsOf } from './access.ts';
import { Blocked } from './blocked.ts';
import type { Connected } from './connected.ts';
import { diagnose } from './errors.ts';
import { Messages, wasClosed } from './messages.ts';
import type { GlideOptions } from './options.ts';
import { Session } from './session.ts';
import { removeSocketFileAtExit } from './socket-file.ts';
import { Transactions } from './transactions.ts';

/** GLIDE refuses what exceeds its limit, which is this one unless an option says otherwise. */
const usualLimit = 1000;

const usualPatienceMs = 10_000;

const left = 'The master was left before the answer came: nobody knows whether it has run the command.';

/** Leads from one client of GLIDE to the next, and tells each what the program has told the one before. */
export class Following {
  readonly session: Session;
  readonly messages: Messages;
  readonly blocked: Blocked = new Blocked();
  readonly transactions: Transactions = new Transactions((call, options) => this.run(call, options));
  /** Whether reads may go to replicas. */
  readonly readsElsewhere: boolean;
  #options: GlideOptions;
  readonly #lease: ResolverLease;
  readonly #resolver: Resolver;
  readonly #clients: ClientFactory<Connected>;
  readonly #unlisten: () => void;
  /** Stands for the client whose messages count. */
  #speaker: object | undefined;
  #replicas: readonly NodeAddress[] = [];
  #end: ClosingError | undefined;

  constructor(source: Resolver | Deployment, options: GlideOptions) {
    refuseAddresses(options);
    const { readFrom = 'primary', pubsubSubscriptions } = options;
    const patienceMs = validate.duration(options.masterTimeoutMs, 'masterTimeoutMs', usualPatienceMs);
    this.#options = { ...options, repeat: validate.flag(options.repeat, 'repeat', false) };
    this.readsElsewhere = readFrom !== 'primary';
    this.#lease = new ResolverLease(source, { node: serverOptionsOf(options) });
    this.session = new Session(
      options.databaseId ?? this.#lease.database,
      pubsubSubscriptions?.channelsAndPatterns,
    );
    this.messages = new Messages(pubsubSubscriptions?.callback !== undefined);
    this.#resolver = this.#lease.acquire(this);
    this.#clients = createClientFactory(this.#resolver, {
      create: (address, access) => this.#connect(address, access),
      close: ({ client }) => this.#closeClient(client),
      classifyError: diagnose,
      maxPending: options.inflightRequestsLimit ?? usualLimit,
      masterTimeoutMs: patienceMs,
    });
    this.#unlisten = this.readsElsewhere
      ? this.#resolver.on('topology', () => this.#noteReplicas())
      : () => {};
    if (!options.lazyConnect) this.#clients.get().catch(() => {});
  }

  run<Answer>(call: (connected: Connected) => Promise<Answer>, options?: RunOptions): Promise<Answer> {
    if (this.#end) return Promise.reject(new ClosingError(wasClosed));
    const { repeat } = this.#options;
    return this.#clients.run(
      call,
      repeat && options?.repeat !== 'never' ? { ...options, repeat: 'lost' } : options,
    );
  }

  /** The next client needs the new password, too. */
  changePassword(password: string): void {
    this.#options = { ...this.#options, credentials: { ...this.#options.credentials, password } };
  }

  close(message: string = ''): void {
    if (this.#end) return;
    this.#end = new ClosingError(message);
    this.#unlisten();
    this.messages.close(this.#end);
    const unblocked = this.blocked.end(this.#resolver);
    void Promise.all([unblocked, this.#clients.close(this.#end)]).then(() => this.#lease.release(this));
  }

  async #connect(master: NodeAddress, access: () => Promise<NodeConnectionOptions>): Promise<Connected> {
    const own = this.#options;
    this.#replicas = this.readsElsewhere ? this.#resolver.replicas() : [];
    const speaker = {};
    const client = await GlideClient.createClient({
      ...own,
      lazyConnect: false,
      ...securityOf(own, await access()),
      addresses: [master, ...this.#replicas.map((replica) => this.#resolver.mapAddress(replica))],
      ...(this.session.database !== undefined && { databaseId: this.session.database }),
      ...(own.protocol !== ProtocolVersion.RESP2 && { pubsubSubscriptions: this.#subscriptions(speaker) }),
    });
    this.#speaker = speaker;
    removeSocketFileAtExit();
    const { host: remoteAddress, port: remotePort } = master;
    const cursors = new ScanCursors({ remoteAddress, remotePort });
    return { client, cursors, connection: await client.clientId() };
  }

  #closeClient(client: GlideClient): void {
    const { message } = this.#end ?? { message: left };
    // GLIDE prints an error if it is closed in the turn in which it was given a command.
    if (this.#end) setImmediate(() => client.close(message));
    else client.close(message);
  }

  /** While a client replaces another one, both may hear the same message. */
  #subscriptions(speaker: object): NonNullable<GlideClientConfiguration['pubsubSubscriptions']> {
    const { callback = (message: PubSubMsg) => this.messages.add(message), context } = {
      ...this.#options.pubsubSubscriptions,
    } as { readonly callback?: (message: PubSubMsg, context: unknown) => void; readonly context?: unknown };
    return {
      channelsAndPatterns: this.session.channels,
      callback: (message) => {
        if ((this.#speaker ?? speaker) === speaker) callback(message, context);
      },
    };
  }

  /** GLIDE knows only the replicas that it was given. */
  #noteReplicas(): void {
    if (this.#resolver.topology.phase !== 'following') return;
    const replicas = this.#resolver.replicas();
    const isKnown = (one: NodeAddress): boolean => this.#replicas.some((known) => sameAddress(one, known));
    if (replicas.length !== this.#replicas.length || !replicas.every(isKnown)) this.#clients.renew();
  }
}

function refuseAddresses(options: object): void {
  const given = ['addresses', 'addressResolver', 'nodeDiscoveryMode', 'readOnly'].find(
    (key) => key in options,
  );
  if (given === undefined) return;
  throw new SwitchmasterError(
    'INVALID_OPTION',
    `the resolver knows where to connect: leave out \`${given}\`; its \`mapAddress\` leads to other addresses`,
  );
}
