import { Socket } from 'node:net';
import { isSwitchmasterError, sameAddress, type NodeAddress } from '@switchmaster/core';
import type { ResolverLease } from '@switchmaster/core/adapter';
import { wrapHooks, type Decider, type Hooks } from './hooks.ts';
import { rejectWaiting } from './mended.ts';
import { roleOf, type Role } from './role.ts';
import { Session, type End, type SessionOptions } from './session.ts';

/** The options of a client that the connector reads and sets. ioredis hands over its own object, not a copy. */
export interface ClientOptions extends Mutable<SessionOptions['client']>, Hooks {
  role?: 'master' | 'slave' | 'slave-master' | undefined;
  host?: string | undefined;
  port?: number | undefined;
  maxRetriesPerRequest?: number | null | undefined;
}

/** Emits an event of the client, or prints an error for which there is no listener. */
export type Emit = (event: 'error', error: Error) => void;

type Mutable<T> = { -readonly [Key in keyof T]: T[Key] };

/** If a node says `master` and refuses a write again this soon, the command is at fault and is not repeated. */
const refusedAgainMs = 1000;

/** How long the lease of a connector outlasts a connection. ioredis asks for the next one in the next turn. */
export const graceMs = 100;

interface Refusal {
  readonly session: Session;
  readonly at: number;
}

/**
 * - `idle`: there is no stream, and none is asked for: not yet, or not any more.
 * - `following`: there is a stream, or one is being dialled.
 * - `retrying`: ioredis is about to ask for the next stream. The connector waits out the delay, not ioredis.
 * - `refusing`: the client was disconnected while it was retrying. It ends when its next attempt fails.
 */
type State =
  | { readonly kind: 'idle'; readonly last: Session | undefined }
  | { readonly kind: 'following'; readonly session: Session }
  | { readonly kind: 'retrying'; readonly delayMs: number }
  | { readonly kind: 'refusing' };

/**
 * The `Connector` option of ioredis, which asks it for a stream at every (re)connect. The connector follows the
 * resolver only until that stream closes, so it leaves nothing behind however a client ends.
 */
export class FollowingConnector implements Decider {
  /** ioredis reports it when the stream it got is destroyed already. */
  firstError: Error | undefined;

  readonly #lease: ResolverLease;
  readonly #options: ClientOptions;
  readonly #role: Role;
  #state: State = { kind: 'idle', last: undefined };
  #refusal: Refusal | undefined;
  #lastEnd: End | undefined;

  constructor(lease: ResolverLease, options: ClientOptions) {
    this.#lease = lease;
    this.#options = options;
    this.#role = roleOf(options.role);
    this.#show(lease.current?.topology.master ?? { host: lease.name, port: 0 });
    wrapHooks(options, this);
  }

  /** Never rejects, which would end the client for good. A destroyed stream makes ioredis try again. */
  async connect(emit: Emit = () => {}): Promise<Socket> {
    const state = this.#state;
    if (state.kind === 'refusing') return this.#refuse(undefined);
    const waits = (why: Error): void => this.waits(why, emit);
    const session = new Session(this.#lease.acquire(this), {
      role: this.#role,
      client: this.#options,
      waits,
    });
    this.#state = { kind: 'following', session };
    try {
      const socket = await session.open(state.kind === 'retrying' ? state.delayMs : 0);
      this.#show(session.address);
      return socket.on('close', () => this.#over(session));
    } catch (error) {
      this.#over(session);
      return this.#refuse(session.end === 'lost' ? (error as Error) : undefined);
    }
  }

  /** No sentinel names a node. As with ioredis alone, the attempt goes on until one does. */
  protected waits(why: Error, emit: Emit): void {
    // The client may be in its constructor, and nobody listens yet.
    process.nextTick(emit, 'error', why);
  }

  /** ioredis' own check, on the `INFO` it has read. Without the right to `INFO`, no role is in it. */
  check(info: { readonly role?: string }): boolean {
    this.#session?.becameReady();
    if (this.#role === 'replica' || info.role === undefined || info.role === 'master') return true;
    this.#session?.suspect(new Error(`INFO says role:${info.role}`));
    return false;
  }

  disconnect(): void {
    if (this.#state.kind === 'retrying') this.#state = { kind: 'refusing' };
    else this.#session?.finish('left');
  }

  /** Whether the client has no connection, or a fresh one, because the master has moved. */
  get isMoving(): boolean {
    return (this.#session?.end ?? this.#lastEnd) === 'moved';
  }

  /** Whether the present connection is closing because the master has moved. */
  get isLeaving(): boolean {
    return this.#session?.end === 'moved';
  }

  get #session(): Session | undefined {
    return this.#state.kind === 'following' ? this.#state.session : undefined;
  }

  #refuse(error: Error | undefined): Socket {
    this.firstError = error;
    if (isSwitchmasterError(error) && error.code === 'AUTH_REFUSED' && error.cause instanceof Error)
      rejectWaiting(this.#options, error.cause);
    if (this.#state.kind === 'refusing') this.#state = { kind: 'idle', last: undefined };
    return new Socket().destroy();
  }

  #over(session: Session): void {
    session.close();
    if (this.#session !== session) return;
    this.#lastEnd = session.end;
    this.#state = { kind: 'idle', last: session };
    // ioredis may end without telling the connector. If it reconnects, it does so within the lease's grace period.
    this.#lease.release(this);
  }

  /** The tracing channels of ioredis report `host` and `port`. */
  #show(address: NodeAddress | undefined): void {
    Object.assign(this.#options, address && { host: address.host, port: address.port });
  }

  /** ioredis cannot be woken from a delay: `connect()` does the waiting, and lets news of a master end it. */
  nextDelay(asked: () => number | void | null): number | void | null {
    const last = this.#state.kind === 'idle' ? this.#state.last : undefined;
    const isMove = last?.end === 'moved';
    const delayMs = isMove ? 0 : asked();
    if (typeof delayMs !== 'number') return delayMs;
    if (isMove) this.#excuseOneRetry();
    if (this.#role === 'master') this.#show(this.#lease.current?.topology.master);
    // The resolver knows by now, or is asking, where the master is: the first attempt need not wait.
    this.#state = { kind: 'retrying', delayMs: last?.lasted ? 0 : delayMs };
    return 0;
  }

  reconnects(error: Error, asked: () => boolean | 1 | 2): boolean | 1 | 2 {
    return this.#isRefusal(error) ? 2 : asked();
  }

  /** A move is no failed attempt and must not reject the held commands. ioredis reads the limit in this tick. */
  #excuseOneRetry(): void {
    const options = this.#options;
    const { maxRetriesPerRequest } = options;
    options.maxRetriesPerRequest = null;
    queueMicrotask(() => {
      options.maxRetriesPerRequest = maxRetriesPerRequest;
    });
  }

  /** Whether a master that was demoted unannounced refused a write. The next master may run that write. */
  #isRefusal(error: Error): boolean {
    const session = this.#session;
    if (!session || this.#role === 'replica') return false;
    if (error.message.startsWith('NOREPLICAS')) return this.#awaitsReplicas(session, error);
    if (!error.message.startsWith('READONLY')) return false;
    const last = this.#refusal;
    const bySame = last && last.session !== session && isSame(last.session, session);
    if (bySame && performance.now() - last.at < refusedAgainMs) return false;
    this.#refusal = { session, at: performance.now() };
    session.suspect(error);
    session.finish('moved');
    return true;
  }

  /** After a failover the new master may have to wait for a replica. Until it has one, the command is given again. */
  #awaitsReplicas(session: Session, error: Error): boolean {
    session.suspect(error);
    return this.#lease.current?.topology.lacksReplicas === true;
  }
}

export function connectorOf(client: object): FollowingConnector | undefined {
  const connector: unknown = Reflect.get(client, 'connector');
  return connector instanceof FollowingConnector ? connector : undefined;
}

function isSame(a: Session, b: Session): boolean {
  return a.address !== undefined && b.address !== undefined && sameAddress(a.address, b.address);
}
