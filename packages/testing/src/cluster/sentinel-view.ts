import { type Address, formatAddress } from '../wire/address.ts';
import type { MonitoredGroup } from './config-file.ts';
import type { ClusterSentinel } from './member.ts';
import type { PollingClient } from './polling-client.ts';
import { type Reply, toList, toText } from '../wire/resp.ts';

/** The fields of one instance as a sentinel lists them. */
export type InstanceRow = Readonly<Record<string, string | undefined>>;

/** The state that a sentinel must report before a test continues. */
export interface ExpectedView {
  readonly name: string;
  readonly replicas: readonly Address[];
  readonly others: readonly ClusterSentinel[];
  /** Also requires that all members are up and connected, and that the quorum is reachable. */
  readonly healthy: boolean;
}

/** The master's address according to one sentinel, or `undefined` if it does not monitor the name. */
export async function masterAddress(
  poller: PollingClient,
  sentinel: ClusterSentinel,
  name: string,
): Promise<string | undefined> {
  const [host, port] = toList(await poller.command(sentinel, 'SENTINEL', 'GET-MASTER-ADDR-BY-NAME', name));
  return host === undefined ? undefined : formatAddress({ host: toText(host), port: Number(port) });
}

export async function masterRow(
  poller: PollingClient,
  sentinel: ClusterSentinel,
  name: string,
): Promise<InstanceRow> {
  return toRow(await poller.command(sentinel, 'SENTINEL', 'MASTER', name));
}

/** One sentinel's current view of a master, from which to configure a new sentinel. */
export async function currentGroup(
  sentinel: ClusterSentinel,
  name: string,
  quorum: number,
): Promise<MonitoredGroup> {
  using client = await sentinel.client();
  // The epoch comes first. A sentinel that got the old master with a failover's new epoch would never switch.
  const row = toRow(await client.command('SENTINEL', 'MASTER', name));
  const address = await client.command('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', name);
  const [host, port] = toList(address);
  const master = { host: toText(host), port: Number(port) };
  const replicas = toRows(await client.command('SENTINEL', 'REPLICAS', name)).map(addressOf);
  const others = replicas.filter((replica) => formatAddress(replica) !== formatAddress(master));
  return { name, master, replicas: others, quorum, epoch: Number(row['config-epoch']) };
}

/**
 * Sends the hello message of `sentinel` directly to `other`. Normally, a sentinel publishes its hello message
 * through the nodes, and only every two seconds.
 */
export async function sendHello(
  sentinel: ClusterSentinel,
  other: ClusterSentinel,
  name: string,
): Promise<void> {
  const { master, epoch } = await currentGroup(sentinel, name, 0);
  const hello = [sentinel.host, sentinel.port, sentinel.id, epoch, name, master.host, master.port, epoch];
  await other.command('PUBLISH', '__sentinel__:hello', hello.join(','));
}

/** Throws unless `sentinel` reports the expected state. The message lists the differences. */
export async function checkView(
  poller: PollingClient,
  sentinel: ClusterSentinel,
  expected: ExpectedView,
): Promise<void> {
  const { name, healthy } = expected;
  const query = (...args: readonly string[]): Promise<Reply> => poller.command(sentinel, ...args);
  const missing = [
    ...(healthy ? problemsOf('the master', toRow(await query('SENTINEL', 'MASTER', name))) : []),
    ...missingReplicas(toRows(await query('SENTINEL', 'REPLICAS', name)), expected),
    ...missingSentinels(toRows(await query('SENTINEL', 'SENTINELS', name)), expected),
  ];
  if (missing.length > 0) throw new Error(`Sentinel ${sentinel.address} on ${name}: ${missing.join('; ')}`);
  if (healthy) await query('SENTINEL', 'CKQUORUM', name);
}

/** Throws while a sentinel is about to select the replica to promote. */
export async function checkNotSelecting(
  poller: PollingClient,
  sentinel: ClusterSentinel,
  name: string,
): Promise<void> {
  const state = (await masterRow(poller, sentinel, name))['failover-state'];
  if (state === 'wait_start' || state === 'select_slave')
    throw new Error(`sentinel ${sentinel.address} has a failover in the state ${state}`);
}

/** Throws if a sentinel has a failover in progress, or reports a different master. */
export async function checkStable(
  poller: PollingClient,
  sentinel: ClusterSentinel,
  name: string,
  master: string,
): Promise<void> {
  const row = await masterRow(poller, sentinel, name);
  const address = formatAddress(addressOf(row));
  const busy = (row['flags'] ?? '')
    .split(',')
    .find((flag) => /^(failover_in_progress|[so]_down)$/.test(flag));
  if (busy !== undefined || address !== master) {
    throw new Error(`sentinel ${sentinel.address} reports ${address} with flags ${row['flags']}`);
  }
}

/**
 * Throws if a sentinel still sees a replica in the master role. If that replica were promoted now, the sentinel would
 * demote it, and the failover would never finish.
 */
export async function checkDemoted(
  poller: PollingClient,
  sentinel: ClusterSentinel,
  name: string,
): Promise<void> {
  const replicas = toRows(await poller.command(sentinel, 'SENTINEL', 'REPLICAS', name));
  const isUp = ({ flags = '' }: InstanceRow): boolean => !/s_down|disconnected/.test(flags);
  const undemoted = replicas.find((one) => isUp(one) && one['role-reported'] !== 'slave');
  if (undemoted) {
    const { host, port } = addressOf(undemoted);
    throw new Error(
      `sentinel ${sentinel.address} still sees ${host}:${port} as a ${undemoted['role-reported']}`,
    );
  }
}

function missingReplicas(known: readonly InstanceRow[], { replicas, healthy }: ExpectedView): string[] {
  const rows = byAddress(known);
  return replicas.flatMap((replica) => {
    const address = formatAddress(replica);
    const row = rows.get(address);
    if (!row) return [`replica ${address} is unknown`];
    if (healthy && row['master-link-status'] !== 'ok')
      return [`replica ${address} has no link to the master`];
    return problemsOf(`replica ${address}`, row);
  });
}

function missingSentinels(known: readonly InstanceRow[], { others }: ExpectedView): string[] {
  const rows = byAddress(known);
  return others.flatMap(({ address, id }) => {
    const row = rows.get(address);
    return row?.['runid'] === id
      ? problemsOf(`sentinel ${address}`, row)
      : [`sentinel ${address} is unknown`];
  });
}

function problemsOf(what: string, row: InstanceRow): string[] {
  // An instance has a run ID once it has replied to INFO.
  if (!row['runid']) return [`${what} has not replied yet`];
  const bad = (row['flags'] ?? '').split(',').filter((flag) => /^(disconnected|s_down|o_down)$/.test(flag));
  return bad.length > 0 ? [`${what} is ${bad.join(', ')}`] : [];
}

function byAddress(rows: readonly InstanceRow[]): Map<string, InstanceRow> {
  return new Map(rows.map((row) => [formatAddress(addressOf(row)), row]));
}

function addressOf(row: InstanceRow): Address {
  return { host: row['ip'] ?? '', port: Number(row['port']) };
}

function toRows(reply: Reply): InstanceRow[] {
  return toList(reply).map(toRow);
}

function toRow(reply: Reply): InstanceRow {
  const flat = toList(reply).map(toText);
  const pairs = flat.flatMap((field, i) => (i % 2 === 0 ? [[field, flat[i + 1]] as const] : []));
  return Object.fromEntries(pairs);
}
