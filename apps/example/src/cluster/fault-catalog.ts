import type { FaultName, FaultInfo } from '../page/messages.ts';

/** The faults and repairs, in the order of the buttons. */
export const faultCatalog: readonly FaultInfo[] = [
  fault(
    'failover',
    'Planned failover',
    'SENTINEL FAILOVER: a replica is promoted while the master is healthy.',
  ),
  fault('kill', 'Kill the master', 'SIGKILL: connections are reset and new ones are refused.'),
  fault('freeze', 'Freeze the master', 'SIGSTOP: connections stay open, but get no replies.'),
  fault('isolate', 'Isolate the master', 'Network partition: the master keeps running, but is unreachable.'),
  fault('stop-sentinel', 'Stop a sentinel', 'SIGKILL for one sentinel.'),
  repair(
    'thaw',
    'Unfreeze',
    'SIGCONT: frozen nodes resume. An old master acts as master until it is demoted.',
  ),
  repair('restart', 'Restart', 'Restarts the killed nodes without their data.'),
  repair('heal', 'End the partition', 'Reconnects the isolated nodes and delivers the delayed packets.'),
  repair('start-sentinel', 'Start the sentinel', 'Restarts the stopped sentinels.'),
];

function fault(name: FaultName, title: string, description: string): FaultInfo {
  return { name, title, description, repair: false };
}

function repair(name: FaultName, title: string, description: string): FaultInfo {
  return { name, title, description, repair: true };
}
