import { addressKey } from '../../address.ts';
import { now } from '../../clock.ts';
import type { Endpoint } from '../dial.ts';
import type { RespSocket } from '../resp-socket.ts';
import type { ReplyTimes } from './decisions.ts';
import { recordDelay, replyWaitMs, type Slowness } from './slowness.ts';

/** Records how slow the handshakes and replies at each address have been. */
export class ServerDelays {
  /** By address key. */
  readonly #slowness = new Map<string, Slowness>();
  /** When the first command was sent that no reply has followed on any new connection, by address key. */
  readonly #silentSince = new Map<string, number>();

  /** A wait is slow from half of the command timeout on, because a monitor then checks for a dead connection. */
  recordWait({ address, connectTimeoutMs, commandTimeoutMs }: Endpoint, startedAt: number): void {
    const endedAt = now();
    const key = addressKey(address);
    const last = this.#slowness.get(key);
    if (endedAt - startedAt >= Math.min(connectTimeoutMs, commandTimeoutMs / 2))
      this.#slowness.set(key, recordDelay(last, startedAt, endedAt));
    else if (last) this.#slowness.set(key, { ...last, hasRecovered: true });
  }

  recordCommand(socket: RespSocket, endpoint: Endpoint): void {
    const key = addressKey(endpoint.address);
    if (!socket.hasReceivedData && mayBeProxy(endpoint) && !this.#silentSince.has(key))
      this.#silentSince.set(key, socket.awaitsReplySince ?? now());
  }

  recordReply(endpoint: Endpoint, sentAt: number): void {
    this.#silentSince.delete(addressKey(endpoint.address));
    this.recordWait(endpoint, sentAt);
  }

  /** When the last slow handshake or reply was completed. */
  lastSlowAt({ address }: Endpoint): number {
    return this.#slowness.get(addressKey(address))?.endedAt ?? -Infinity;
  }

  /** The times of a command that is sent on this socket now. */
  replyTimes(socket: RespSocket, endpoint: Endpoint): ReplyTimes {
    const at = now();
    const key = addressKey(endpoint.address);
    const sentAt = socket.awaitsReplySince ?? at;
    const mayBeBalanced = endpoint.mayBeBalanced?.() === true;
    const waitMs = replyWaitMs(this.#slowness.get(key), {
      ...{
        sentAt,
        mayBeProxy: mayBeProxy(endpoint),
        isFirst: !socket.hasReceivedData,
        timeoutMs: endpoint.commandTimeoutMs,
      },
      silentMs: sentAt - (this.#silentSince.get(key) ?? sentAt),
    });
    const keptMs = at - (socket.keptSince ?? at);
    return { waitedMs: at - sentAt, waitMs, keptMs, ageMs: at - socket.openedAt, mayBeBalanced };
  }
}

/** Any sentinel counts, because a link that waits for a stuck proxy misses the events of a failover. */
function mayBeProxy({ kind, mayBeBalanced }: Endpoint): boolean {
  return kind === 'sentinel' || mayBeBalanced?.() === true;
}
