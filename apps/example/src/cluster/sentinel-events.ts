import type { SentinelEventMessage } from '../page/messages.ts';
import type { Observation } from './failover-phases.ts';

/** Maps a sentinel event to a failover phase. A late `down` or `elected` for a former master is ignored. */
export function parseObservation(
  event: SentinelEventMessage,
  master: string | null,
): Observation | undefined {
  const { at, channel, message } = event;
  const fields = message.split(' ');
  switch (channel) {
    case '+sdown':
    case '+odown':
      // master <name> <host> <port> …
      return fields[0] === 'master' ? ifCurrentMaster(at, 'down', fields[2], fields[3], master) : undefined;
    case '+selected-slave':
      // slave <address> <host> <port> @ <name> <master's host> <master's port>
      return `${fields[6]}:${fields[7]}` === master
        ? { at, phase: 'elected', node: `${fields[2]}:${fields[3]}` }
        : undefined;
    case '+switch-master':
      // <name> <old host> <old port> <new host> <new port>
      return { at, phase: 'announced', node: `${fields[3]}:${fields[4]}` };
    case '+convert-to-slave':
      // slave <address> <host> <port> @ …
      return { at, phase: 'demoted', node: `${fields[2]}:${fields[3]}` };
    default:
      return undefined;
  }
}

function ifCurrentMaster(
  at: number,
  phase: 'down',
  host: string | undefined,
  port: string | undefined,
  master: string | null,
): Observation | undefined {
  const node = `${host}:${port}`;
  return node === master ? { at, phase, node } : undefined;
}
