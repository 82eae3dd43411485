import type { Batch } from '@valkey/valkey-glide';
import { commandNamesOf } from './batch.ts';

/** Returns the reply to a call, in which each `WAIT` and `WAITAOF` reports no replicas. */
export function withoutConfirmation(method: string, [first]: readonly unknown[], reply: unknown): unknown {
  if (method === 'customCommand') return replyTo(String((first as unknown[])[0]).toLowerCase(), reply);
  if (method !== 'exec' || !Array.isArray(reply)) return replyTo(method, reply);
  const names = commandNamesOf(first as Batch) ?? [];
  return reply.map((one, at) => replyTo(names[at], one));
}

function replyTo(name: string | undefined, reply: unknown): unknown {
  return name === 'wait' ? 0 : name === 'waitaof' ? [0, 0] : reply;
}
