import type { Socket } from 'node:net';
import type { NodeAddress } from '../address.ts';
import { after, sleep, keepProcessAlive } from '../clock.ts';
import { isTransient, type SwitchmasterError } from '../errors.ts';
import { GiveUpError, linkSignals, throwIfAborted } from '../waiters.ts';
import { backoff } from '../wire/backoff.ts';
import { markAddress, markAuthenticated } from '../wire/socket-address.ts';
import { withoutLogin } from './anonymous.ts';
import { selectReadNode } from './select-read-node.ts';
import type { ReplicaSelector } from './replica-selector.ts';
import {
  dialMaster,
  type ConnectRole,
  type DialSuccess,
  type DialFailure,
  type DialContext,
} from './dial-context.ts';
import { markRunId } from './run-id.ts';
import { allowRelease } from './unused-sockets.ts';

/** Makes `connect()` fail when a direct connection attempt would fail, for clients that have their own retry logic. */
export interface Attempt {
  /** How long to wait for the node to reply, in milliseconds. 0 or `undefined` means no timeout. */
  readonly timeoutMs?: number | undefined;
  /** Called while no sentinel reports a master, each time the reason changes. The attempt keeps waiting. */
  readonly onWaiting?: ((reason: SwitchmasterError) => void) | undefined;
}

export interface DialRequest {
  readonly role: ConnectRole;
  readonly prefer?: ReplicaSelector | undefined;
  readonly attempt?: Attempt | undefined;
  readonly anonymous?: boolean | undefined;
  readonly onRetry?: ((error: SwitchmasterError) => void) | undefined;
}

/**
 * Aborts a call's signal when the call ends. It may have left a slow connection to another node, which is then closed or
 * passed to the next call.
 */
const callEnded = new GiveUpError();

/** Retries until a node with the requested role replies; see {@link Resolver.connect}. */
export async function connect(
  context: DialContext,
  request: DialRequest,
  userSignal: AbortSignal | undefined,
): Promise<Socket> {
  const { signal, unlink, abort } = linkSignals(userSignal, context.closing);
  const releaseProcess = keepProcessAlive();
  try {
    const result = request.attempt
      ? await attempt(context, request, request.attempt, signal)
      : await dialWithRetries(context, request, signal);
    const socket = markAddress(result.connection.detach(), result.address);
    markAuthenticated(socket, !request.anonymous && result.connection.login.hasPassword);
    markRunId(socket, result.role.instance?.runId);
    context.trackSocket(socket, result.role.instance ?? { peer: result.connection.peer, runId: undefined });
    if (request.role === 'replica') allowRelease(socket, result.connection, context);
    return socket;
  } finally {
    releaseProcess();
    unlink();
    abort(callEnded);
  }
}

/**
 * Connects to the reported node even if its role is not verified yet. The timeout runs only while there is such a
 * node.
 */
async function attempt(
  context: DialContext,
  request: DialRequest,
  { timeoutMs, onWaiting }: Attempt,
  callSignal: AbortSignal,
): Promise<DialSuccess> {
  const timeout = new AbortController();
  const onTimeout = (): void =>
    timeout.abort(new DOMException('The node did not reply in time.', 'TimeoutError'));
  // The link stays, so that the end of the call reaches this signal too.
  const { signal } = linkSignals(callSignal, timeout.signal);
  let cancelTimeout: (() => void) | undefined;
  let lastMessage: string | undefined;
  const checkTarget = (): NodeAddress | undefined => {
    const reason = context.noMasterError();
    if (reason && reason.message !== lastMessage) onWaiting?.(reason);
    lastMessage = reason?.message;
    const node = context.nodeToTry();
    if (node && !reason && timeoutMs) cancelTimeout ??= after(timeoutMs, onTimeout);
    else {
      cancelTimeout?.();
      cancelTimeout = undefined;
    }
    return node;
  };
  const attemptContext: DialContext = {
    ...context,
    master: () => context.wait(checkTarget, signal),
    readCandidates: () => {
      checkTarget();
      return context.readCandidates();
    },
  };
  try {
    return await dialWithRetries(attemptContext, request, signal);
  } finally {
    cancelTimeout?.();
  }
}

async function dialWithRetries(
  context: DialContext,
  request: DialRequest,
  signal: AbortSignal,
): Promise<DialSuccess> {
  let failure: SwitchmasterError | undefined;
  const diagnose = (): SwitchmasterError => failure ?? context.diagnose();
  for (let delay = backoff({ initialMs: 10, maxMs: 500 }); ; delay = delay.next()) {
    throwIfAborted(signal, diagnose);
    const dialed = await dialOnce(context, request, signal);
    const result = request.anonymous && dialed.connection ? await withoutLogin(dialed, signal) : dialed;
    // A connection can close while other nodes are still being probed.
    if (result.connection && !result.connection.isClosed) return result;
    throwIfAborted(signal, diagnose);
    failure = result.connection ? undefined : result.error;
    const node = request.attempt && failure && !isTransient(failure) && context.nodeToTry();
    // While no sentinel reports a master, a client without switchmaster would keep retrying too.
    if (node && failure && !context.noMasterError()) throw context.explain(node, failure);
    if (failure) request.onRetry?.(failure);
    await sleep(delay.delayMs, signal);
  }
}

async function dialOnce(
  context: DialContext,
  { role, prefer }: DialRequest,
  signal: AbortSignal,
): Promise<DialSuccess | DialFailure> {
  return role === 'master'
    ? await dialMaster(context, await context.master(signal), signal)
    : await selectReadNode(context, prefer, signal);
}
