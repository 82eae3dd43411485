import { hasFlag, masterOf, monitoringSentinels, type Snapshot } from '../../snapshot/snapshot.ts';

/**
 * Whether only `CLIENT LIST` can show if the master has paused writes. A pause blocks the `PUBLISH` of every sentinel
 * within 2 s, so the master has blocked clients, and no connected sentinel is without a pending command.
 */
export function mayHavePausedWrites(snapshot: Snapshot): boolean {
  const info = masterOf(snapshot)?.info;
  if (!info || info.has('paused_actions') || !(Number(info.get('blocked_clients')) > 0)) return false;
  return monitoringSentinels(snapshot).every(
    ({ master }) => hasFlag(master, 'disconnected') || master.get('link-pending-commands') !== '0',
  );
}
