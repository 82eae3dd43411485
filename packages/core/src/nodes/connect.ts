import type { Socket } from 'node:net';
import type { NodeAddress } from '../address.ts';
import { after, pause, stayAwake } from '../clock.ts';
import { isPassing, type SwitchmasterError } from '../errors.ts';
import { linkSignals, throwIfAborted } from '../waiting.ts';
import { backoff } from '../wire/backoff.ts';
import { markAddress } from '../wire/socket-address.ts';
import { findPlaceToRead } from './find-place-to-read.ts';
import type { Preference } from './preference.ts';
import { reachMaster, type ConnectRole, type Found, type Missed, type Source } from './source.ts';

/** For clients that count their attempts: `connect()` fails when a plain client's attempt would fail. */
export interface Attempt {
  /** How long the named node may be silent, in milliseconds. 0 or `undefined`: for ever. */
  readonly silentMs?: number | undefined;
  /** Is told why no sentinel names a node, at each change of the reason. The attempt goes on until one does. */
  readonly waits?: ((why: SwitchmasterError) => void) | undefined;
}

/** Which node to connect to. */
export interface Wanted {
  readonly role: ConnectRole;
  /** Chooses among the replicas. */
  readonly prefer?: Preference | undefined;
  readonly attempt?: Attempt | undefined;
}

/** Dials until a node with the right role answers; see {@link Resolver.connect}. */
export async function connect(
  source: Source,
  wanted: Wanted,
  userSignal: AbortSignal | undefined,
): Promise<Socket> {
  const { signal, unlink } = linkSignals(userSignal, source.closing);
  const letSleep = stayAwake();
  try {
    const found = wanted.attempt
      ? await attempt(source, wanted, wanted.attempt, signal)
      : await untilFound(source, wanted, signal);
    const socket = markAddress(found.connection.detach(), found.address);
    source.handOut(socket, wanted.role);
    return socket;
  } finally {
    letSleep();
    unlink();
  }
}

/** Dials the named node without waiting for a confirmation. The timeout runs only while the node is silent. */
async function attempt(
  source: Source,
  wanted: Wanted,
  { silentMs, waits }: Attempt,
  userSignal: AbortSignal,
): Promise<Found> {
  const silence = new AbortController();
  const late = (): void => silence.abort(new DOMException('it gave no answer in time', 'TimeoutError'));
  const { signal, unlink } = linkSignals(userSignal, silence.signal);
  let stopClock: (() => void) | undefined;
  let told: string | undefined;
  const look = (): NodeAddress | undefined => {
    const why = source.whyNoneNamed();
    if (why && why.message !== told) waits?.(why);
    told = why?.message;
    const node = source.nodeToTry();
    if (node && !why && silentMs) stopClock ??= after(silentMs, late);
    else {
      stopClock?.();
      stopClock = undefined;
    }
    return node;
  };
  const watched: Source = {
    ...source,
    master: () => source.wait(look, signal),
    placesToRead: () => {
      look();
      return source.placesToRead();
    },
  };
  try {
    return await untilFound(watched, wanted, signal);
  } finally {
    stopClock?.();
    unlink();
  }
}

async function untilFound(source: Source, wanted: Wanted, signal: AbortSignal): Promise<Found> {
  let failure: SwitchmasterError | undefined;
  const diagnose = (): SwitchmasterError => failure ?? source.diagnose();
  for (let delay = backoff({ initialMs: 10, maxMs: 500 }); ; delay = delay.next()) {
    throwIfAborted(signal, diagnose);
    const found = await find(source, wanted, signal);
    if (found.connection) return found;
    throwIfAborted(signal, diagnose);
    failure = found.error;
    const node = wanted.attempt && failure && !isPassing(failure) && source.nodeToTry();
    // While no sentinel names a node, a plain client would go on trying.
    if (node && failure && !source.whyNoneNamed()) throw source.explain(node, failure);
    await pause(delay.delayMs, signal);
  }
}

async function find(source: Source, { role, prefer }: Wanted, signal: AbortSignal): Promise<Found | Missed> {
  return role === 'master'
    ? await reachMaster(source, await source.master(signal), signal)
    : await findPlaceToRead(source, prefer, signal);
}
