import type { Connection } from '../connection.ts';
import { hasReadThrough } from '../effects.ts';
import type { Engine } from '../state.ts';
import { beginDraining } from './draining.ts';

/** Decides whether a failover has closed the connection. Sentinel events that are still unread may show that. */
export function stepDisconnected(e: Engine, connection: Connection, since: number): void {
  if (!hasReadThrough(e, since)) return;
  const { traffic, dial } = connection;
  const isMove = traffic === 'moved' || (dial.role === 'replica' && e.facts.isReconfiguring());
  const awaitsPromotion =
    !isMove && dial.role === 'master' && traffic === 'held' && e.facts.safeUntil(-Infinity) !== Infinity;
  if (!awaitsPromotion) beginDraining(e, connection, isMove ? 'moved' : 'lost');
}
