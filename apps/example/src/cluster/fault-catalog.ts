import type { FaultName, FaultInfo } from '../page/messages.ts';

/** The faults and repairs, in the order of the buttons. */
export const faultCatalog: readonly FaultInfo[] = [
  fault('failover', 'Planned failover', 'SENTINEL FAILOVER on a healthy master.'),
  fault('kill', 'Kill the master', 'SIGKILL: resets its connections.'),
  fault('freeze', 'Freeze the master', 'SIGSTOP: it stops replying.'),
  fault('isolate', 'Isolate the master', 'Partition: it runs, but is unreachable.'),
  fault('stop-sentinel', 'Stop a sentinel', 'SIGKILL for one of the sentinels.'),
  repair('thaw', 'Unfreeze', 'SIGCONT: the frozen nodes resume.'),
  repair('restart', 'Restart killed nodes', 'They start empty, and then sync.'),
  repair('heal', 'End the partition', 'Reconnects the isolated nodes.'),
  repair('start-sentinel', 'Start the sentinel', 'Restarts the stopped sentinels.'),
];

function fault(name: FaultName, title: string, description: string): FaultInfo {
  return { name, title, description, repair: false };
}

function repair(name: FaultName, title: string, description: string): FaultInfo {
  return { name, title, description, repair: true };
}
