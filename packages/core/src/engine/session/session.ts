import { argsOf, createRequest, detach, type Args, type Request } from '../protocol/request.ts';
import type { Scripts } from './scripts.ts';
import { Settings } from './settings.ts';
import { Subscriptions } from './subscriptions.ts';
import { UnconfirmedWrites } from './unconfirmed-writes.ts';

/** With `inFlight: 'close'` (strict mode), a session that exceeds these limits is not restored on another server. */
const limits = { transactionBytes: 1024 * 1024, subscriptionBytes: 4 * 1024 * 1024, settings: 1000 } as const;

const multi = createRequest(['MULTI']);
/**
 * A deliberately invalid command (`GET` without a key). Queuing it makes the server abort the transaction at `EXEC`.
 */
export const invalidCommand: Request = createRequest(['GET']);

/** The connection state to restore after a failover. It is updated only when a reply is delivered to the client. */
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
  unconfirmedWrites: UnconfirmedWrites = new UnconfirmedWrites();
  /** Incremented whenever a rejected command changes the transaction. */
  transactionVersion = 0;
  /** Replies are no longer matched to commands, so later changes to the session are unknown. */
  isPassthrough = false;
  readonly isStrict: boolean;
  /** A blocking command is not resent if its timeout expired longer ago, because the client may no longer be waiting. */
  readonly blockingGraceMs: number;
  /** `MULTI` and the commands that the server has queued. */
  #transaction: Request[] | undefined;
  #transactionBytes = 0;
  #isTiedToServer = false;
  /** `CLIENT CACHING` applies to the next command or transaction only. */
  #caching: Args | undefined;

  /**
   * With `isStrict`, the client is not notified of a failover, so the session moves only if all of its state can be
   * restored.
   */
  constructor(options: {
    scripts: Scripts;
    sharesCredentials: boolean;
    isStrict: boolean;
    blockingGraceMs?: number | undefined;
  }) {
    this.blockingGraceMs = options.blockingGraceMs ?? 400;
    this.scripts = options.scripts;
    this.sharesCredentials = options.sharesCredentials;
    this.isStrict = options.isStrict;
  }

  get inTransaction(): boolean {
    return this.#transaction !== undefined;
  }

  /** The requests that reopen the transaction on another connection. */
  get transaction(): readonly Request[] {
    return this.#transaction ?? [];
  }

  get canMove(): boolean {
    if (!this.isStrict) return true;
    const isTooLarge =
      this.#transactionBytes > limits.transactionBytes ||
      this.subscriptions.bytes > limits.subscriptionBytes ||
      this.settings.size > limits.settings;
    return !this.#isTiedToServer && !isTooLarge;
  }

  /**
   * Whether there is no transaction, `WATCH`, subscription, `MONITOR` or tracking. Only then may a replica serve reads.
   */
  get isPlain(): boolean {
    return !this.inTransaction && !this.isWatching && !this.receivesPushes && !this.isPassthrough;
  }

  get isAfterCaching(): boolean {
    return this.#caching !== undefined;
  }

  /** Whether the server may send messages that answer no command. */
  get receivesPushes(): boolean {
    return this.isMonitoring || !this.subscriptions.isEmpty || this.settings.isTracking;
  }

  /** Whether the open transaction contains a command that changes the session. */
  get hasQueuedChanges(): boolean {
    return this.transaction.some(({ command: { kind } }) => kind === 'setting' || kind === 'client');
  }

  /** Takes over the state of a closed stream that a client library does not restore by itself. */
  inherit({ settings: { name }, unconfirmedWrites }: Session): void {
    if (name) this.settings.apply(['CLIENT', 'SETNAME', name]);
    this.unconfirmedWrites = unconfirmedWrites;
    unconfirmedWrites.lost();
  }

  /** Applies a request that `server` has run or queued. For `EXEC`, `errors` says which queued commands have failed. */
  succeeded(request: Request, server: string, errors?: readonly boolean[]): void {
    const { kind, effect } = request.command;
    if (effect === 'write') this.unconfirmedWrites.acknowledged();
    if (kind !== 'multi' && !this.#transaction) this.#caching = undefined;
    if (kind === 'data' && !this.#transaction) return;
    if (kind === 'quit') this.hasQuit = true;
    if (kind === 'script') this.#recordScript(request, server);
    if (kind === 'exec' || kind === 'discard' || kind === 'reset')
      this.#endTransaction(kind === 'exec', server, errors);
    if (this.#transaction) this.#queue(request);
    else this.#apply(request);
  }

  /** Records the script of an `EVAL` that got an error. The server has still loaded it, and client libraries assume so. */
  scriptFailed(request: Request, server: string): void {
    if (/^eval(?:_ro)?$/.test(request.command.name)) this.#recordScript(request, server);
  }

  /** Applies a request that got an error reply from the server. */
  failed({ command: { kind } }: Request): void {
    if (!this.#transaction || kind === 'multi' || kind === 'watch') return;
    if (kind === 'exec') this.#endTransaction(false, '');
    else this.#queue(invalidCommand);
  }

  /**
   * Applies a request that the engine rejected without sending it. The transaction that contains the request must then
   * abort.
   */
  rejected(request: Request): void {
    const { kind } = request.command;
    this.scriptFailed(request, '');
    if (kind === 'multi' || this.#transaction) this.transactionVersion++;
    if (kind === 'multi') this.#transaction ??= [multi, invalidCommand];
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
    // These subcommands expose or use the client ID, which would identify a different client on another server.
    this.#isTiedToServer ||= ['id', 'info', 'tracking'].includes(subcommand);
    if (subcommand === 'caching') this.#caching = argsOf(request);
    this.#set(request);
  }

  #set(request: Request): void {
    if (this.canMove || this.settings.size <= limits.settings) this.settings.apply(argsOf(request));
  }

  #queue(request: Request): void {
    // A cursor inside an EXEC reply is not tagged with its server, so its use on another server could not be detected.
    this.#isTiedToServer ||= request.command.kind === 'scan';
    this.#transactionBytes += request.to - request.from;
    if (!this.isStrict) this.#transaction?.push(request);
    else if (this.canMove) this.#transaction?.push(detach(request));
    else if (request.command.kind !== 'data') this.#isTiedToServer = true;
  }

  #endTransaction(hasRun: boolean, server: string, errors?: readonly boolean[]): void {
    const queued = this.#transaction;
    if (!queued) return;
    this.#transaction = undefined;
    this.#transactionBytes = 0;
    this.isWatching = false;
    this.#caching = undefined;
    for (const [index, request] of queued.slice(1).entries()) {
      if (hasRun && !errors?.[index]) this.succeeded(request, server);
      else this.scriptFailed(request, '');
    }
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
      else this.#isTiedToServer = true;
    } else if (name !== 'script') this.scripts.add(first, server);
    else if (second !== undefined && first.toLowerCase() === 'load') this.scripts.add(second, server);
  }
}
