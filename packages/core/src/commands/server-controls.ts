const serverControls: ReadonlySet<string> = new Set(['shutdown', 'failover', 'replicaof', 'slaveof']);
const clientControls: ReadonlySet<string> = new Set(['kill', 'pause', 'unpause', 'unblock']);

/** Whether a command is meant for one server or its clients, and would do harm on the next one. */
export function isServerControl(name: unknown, subcommand: unknown): boolean {
  const command = String(name).toLowerCase();
  return command === 'client'
    ? clientControls.has(String(subcommand).toLowerCase())
    : serverControls.has(command);
}
