const level = process.env['SWITCHMASTER_TESTS'];

/** Whether this is a plain `pnpm test`, which skips the slow files and runs only the brief conformance suites. */
export const isShortRun: boolean = level === 'short';

/** Whether every outage runs with every client and fault (`SWITCHMASTER_TESTS=outages`). This takes many minutes. */
export const runsAllOutages: boolean = level === 'outages';

/** Whether every client runs in every scenario (`pnpm test --all`). Otherwise one client of each adapter does. */
export const isFullRun: boolean = level === 'all' || runsAllOutages;

/** The clients to test with: all of them in a full run, otherwise only the first, which is the newest. */
export function clientsForLevel<T>(clients: readonly T[], useAll: boolean = isFullRun): readonly T[] {
  return useAll ? clients : clients.slice(0, 1);
}
