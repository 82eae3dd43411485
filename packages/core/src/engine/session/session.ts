import { argsOf, createRequest, detach, type Args, type Request } from '../protocol/request.ts';
import type { Scripts } from './scripts.ts';
import { Settings } from './settings.ts';
import { Subscriptions } from './subscriptions.ts';

/** A strict session with more state than this cannot move. */
const limits = { transactionBytes: 1024 * 1024, subscriptionBytes: 4 * 1024 * 1024, settings: 1000 } as const;

const multi = createRequest(['MULTI']);
/** A server refuses this for its missing argument, and then aborts the transaction at `EXEC`. */
const refused = createRequest(['GET']);

/** The state of a connection as the client knows it: what its delivered replies have confirmed. */
export class Session {
  readonly settings: Settings = new Settings();
  readonly subscriptions: Subscriptions = new Subscriptions();
  readonly scripts: Scripts;
  isWatching = false;
  isMonitoring = false;
  /** Whether the client has the permissions of the resolver's user until it authenticates. */
  sharesCredentials: boolean;
  hasMoved = false;
  hasQuit = false;
  readonly #isStrict: boolean;
  /** `MULTI` and the commands that the server has queued. */
  #transaction: Request[] | undefined;
  #transactionBytes = 0;
  #isPinned = false;
  /** `CLIENT CACHING` applies to the next command or transaction only. */
  #caching: Args | undefined;

  /** `isStrict`: the client is not told of a move, so it must not depend on anything that another server lacks. */
  constructor(options: { scripts: Scripts; sharesCredentials: boolean; isStrict: boolean }) {
    this.scripts = options.scripts;
    this.sharesCredentials = options.sharesCredentials;
    this.#isStrict = options.isStrict;
  }

  get inTransaction(): boolean {
    return this.#transaction !== undefined;
  }

  /** The requests that reopen the transaction on another connection. */
  get transaction(): readonly Request[] {
    return this.#transaction ?? [];
  }

  get canMove(): boolean {
    if (!this.#isStrict) return true;
    const isTooLarge =
      this.#transactionBytes > limits.transactionBytes ||
      this.subscriptions.bytes > limits.subscriptionBytes ||
      this.settings.size > limits.settings;
    return !this.#isPinned && !isTooLarge;
  }

  /** Whether a read depends on nothing but the settings, so that a replica may answer it. */
  get isPlain(): boolean {
    return !this.inTransaction && !this.isWatching && !this.receivesPushes;
  }

  /** Whether the server may send messages that answer no command. */
  get receivesPushes(): boolean {
    return this.isMonitoring || !this.subscriptions.isEmpty || this.settings.isTracking;
  }

  /** Applies a request that `server` has run or queued. */
  succeeded(request: Request, server: string): void {
    const { kind } = request.command;
    if (kind !== 'multi' && !this.#transaction) this.#caching = undefined;
    if (kind === 'data' && !this.#transaction) return;
    if (kind === 'quit') this.hasQuit = true;
    if (kind === 'script') this.#recordScript(request, server);
    if (kind === 'exec' || kind === 'discard' || kind === 'reset')
      this.#endTransaction(kind === 'exec', server);
    if (this.#transaction) this.#queue(request);
    else this.#apply(request);
  }

  /** Applies a request that got an error reply from the server. */
  failed({ command: { kind } }: Request): void {
    if (!this.#transaction || kind === 'multi' || kind === 'watch') return;
    if (kind === 'exec') this.#endTransaction(false, '');
    else this.#queue(refused);
  }

  /** Applies a request that was rejected without a server. The rest of its transaction must not run either. */
  rejected(request: Request): void {
    const { kind } = request.command;
    if (kind === 'multi') this.#transaction ??= [multi, refused];
    else if (kind === 'discard') this.#endTransaction(false, '');
    else this.failed(request);
  }

  /** The commands that restore everything but the transaction. */
  toCommands(): Args[] {
    return [
      ...(this.sharesCredentials ? [] : [['RESET']]),
      ...this.settings.toCommands(),
      ...this.subscriptions.toCommands(),
      ...(this.isMonitoring ? [['MONITOR']] : []),
      ...(this.#caching ? [this.#caching] : []),
    ];
  }

  #apply(request: Request): void {
    switch (request.command.kind) {
      case 'client':
        return this.#applyClient(request);
      case 'setting':
        return this.#set(request);
      case 'subscription':
        return this.subscriptions.apply(argsOf(request));
      case 'multi':
        this.#transaction = [multi];
        return;
      case 'watch':
      case 'unwatch':
        this.isWatching = request.command.kind === 'watch';
        return;
      case 'monitor':
        this.isMonitoring = true;
        return;
      case 'reset':
        return this.#reset();
      default:
    }
  }

  #applyClient(request: Request): void {
    const subcommand = argsOf(request, 2)[1]?.toLowerCase() ?? '';
    // The client may pass its ID on, and the ID is another client's on the next server.
    this.#isPinned ||= ['id', 'info', 'tracking'].includes(subcommand);
    if (subcommand === 'caching') this.#caching = argsOf(request);
    this.#set(request);
  }

  #set(request: Request): void {
    const args = argsOf(request);
    this.#isPinned ||= args.length === 0;
    if (this.canMove || this.settings.size <= limits.settings) this.settings.apply(args);
  }

  #queue(request: Request): void {
    // The cursor in the reply to EXEC is not marked with its server.
    this.#isPinned ||= request.command.kind === 'scan';
    this.#transactionBytes += request.to - request.from;
    if (!this.#isStrict) this.#transaction?.push(request);
    else if (this.canMove) this.#transaction?.push(detach(request));
    else if (request.command.kind !== 'data') this.#isPinned = true;
  }

  #endTransaction(hasRun: boolean, server: string): void {
    const queued = this.#transaction;
    if (!queued) return;
    this.#transaction = undefined;
    this.#transactionBytes = 0;
    this.isWatching = false;
    this.#caching = undefined;
    if (hasRun) for (const request of queued.slice(1)) this.succeeded(request, server);
  }

  #reset(): void {
    this.settings.clear();
    this.subscriptions.clear();
    this.isWatching = this.isMonitoring = this.sharesCredentials = false;
  }

  /** `EVAL text …`, `EVALSHA digest …` or `SCRIPT LOAD text` */
  #recordScript(request: Request, server: string): void {
    const { name } = request.command;
    const [, first = '', second] = argsOf(request, name === 'script' ? 3 : 2);
    if (name.startsWith('evalsha')) {
      const script = this.scripts.get(first);
      if (script) this.scripts.touch(Object.assign(script, { server }));
      else this.#isPinned = true;
    } else if (name !== 'script') this.scripts.add(first, server);
    else if (second !== undefined && first.toLowerCase() === 'load') this.scripts.add(second, server);
  }
}
