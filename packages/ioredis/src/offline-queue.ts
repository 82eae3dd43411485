import { connectorOf } from './connector.ts';
import type { Item } from './unanswered.ts';

/** The commands that ioredis keeps for its next connection. */
export function queuedOffline(client: object): readonly Item[] {
  return (Reflect.get(client, 'offlineQueue') as { toArray(): Item[] }).toArray();
}

/**
 * With `enableOfflineQueue: false`, ioredis refuses a command if there is no connection. During a move there is none for
 * some milliseconds: the command waits for the next one, as it waits during a hold.
 */
export function queueDuringMove<Result>(client: { readonly options: object }, send: () => Result): Result {
  const options: { enableOfflineQueue?: boolean } = client.options;
  if (options.enableOfflineQueue !== false || !connectorOf(client)?.isMoving) return send();
  options.enableOfflineQueue = true;
  try {
    return send();
  } finally {
    options.enableOfflineQueue = false;
  }
}
