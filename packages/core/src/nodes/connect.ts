import type { Socket } from 'node:net';
import type { NodeAddress } from '../address.ts';
import { after, sleep, keepProcessAlive } from '../clock.ts';
import { isTransient, type SwitchmasterError } from '../errors.ts';
import { linkSignals, throwIfAborted } from '../waiters.ts';
import { backoff } from '../wire/backoff.ts';
import { markAddress } from '../wire/socket-address.ts';
import { selectReadNode } from './select-read-node.ts';
import type { ReplicaSelector } from './replica-selector.ts';
import {
  dialMaster,
  type ConnectRole,
  type DialSuccess,
  type DialFailure,
  type DialContext,
} from './dial-context.ts';

/** For clients that count their attempts: `connect()` fails when a plain client's attempt would fail. */
export interface Attempt {
  /** How long the named node may be silent, in milliseconds. 0 or `undefined`: for ever. */
  readonly timeoutMs?: number | undefined;
  /** Is told why no sentinel names a node, at each change of the reason. The attempt goes on until one does. */
  readonly onWaiting?: ((reason: SwitchmasterError) => void) | undefined;
  /** @deprecated Use `timeoutMs`. */
  readonly silentMs?: number | undefined;
  /** @deprecated Use `onWaiting`. */
  readonly waits?: ((reason: SwitchmasterError) => void) | undefined;
}

/** Which node to connect to. */
export interface DialRequest {
  readonly role: ConnectRole;
  /** Chooses among the replicas. */
  readonly prefer?: ReplicaSelector | undefined;
  readonly attempt?: Attempt | undefined;
}

/** Dials until a node with the right role answers; see {@link Resolver.connect}. */
export async function connect(
  context: DialContext,
  request: DialRequest,
  userSignal: AbortSignal | undefined,
): Promise<Socket> {
  const { signal, unlink } = linkSignals(userSignal, context.closing);
  const releaseProcess = keepProcessAlive();
  try {
    const result = request.attempt
      ? await attempt(context, request, request.attempt, signal)
      : await dialWithRetries(context, request, signal);
    const socket = markAddress(result.connection.detach(), result.address);
    context.trackSocket(socket, request.role);
    return socket;
  } finally {
    releaseProcess();
    unlink();
  }
}

/** Dials the named node without waiting for a confirmation. The timeout runs only while the node is silent. */
async function attempt(
  context: DialContext,
  request: DialRequest,
  // oxlint-disable-next-line typescript/no-deprecated -- Accepts the earlier option names.
  { silentMs, waits, timeoutMs = silentMs, onWaiting = waits }: Attempt,
  userSignal: AbortSignal,
): Promise<DialSuccess> {
  const timeout = new AbortController();
  const onTimeout = (): void =>
    timeout.abort(new DOMException('The node did not reply in time.', 'TimeoutError'));
  const { signal, unlink } = linkSignals(userSignal, timeout.signal);
  let cancelTimeout: (() => void) | undefined;
  let lastMessage: string | undefined;
  const checkTarget = (): NodeAddress | undefined => {
    const why = context.noMasterError();
    if (why && why.message !== lastMessage) onWaiting?.(why);
    lastMessage = why?.message;
    const node = context.nodeToTry();
    if (node && !why && timeoutMs) cancelTimeout ??= after(timeoutMs, onTimeout);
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
    unlink();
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
    const result = await dialOnce(context, request, signal);
    if (result.connection) return result;
    throwIfAborted(signal, diagnose);
    failure = result.error;
    const node = request.attempt && failure && !isTransient(failure) && context.nodeToTry();
    // While no sentinel names a node, a plain client would go on trying.
    if (node && failure && !context.noMasterError()) throw context.explain(node, failure);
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
