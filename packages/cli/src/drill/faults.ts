import { formatAddress, sameAddress, type NodeAddress } from '@switchmaster/core';
import { parseFields, toAddress, toStrings } from '../replies.ts';
import type { DrillTarget } from './target.ts';

/** A fault that a drill can inject into a live deployment. */
export interface Fault {
  /** Logged when the fault is injected. */
  readonly title: string;
  /** Describes the fault, for the confirmation prompt. */
  describe(target: DrillTarget): string;
  inject(target: DrillTarget): Promise<void>;
  /** Whether the deployment has recovered from the fault. */
  isOver(target: DrillTarget): Promise<boolean>;
}

export const faultNames = ['failover', 'kill-connection', 'pause'] as const;

export type FaultName = (typeof faultNames)[number];

export const faults: Readonly<Record<FaultName, Fault>> = {
  failover: {
    title: 'failing over, and waiting for the old master to become a replica',
    describe: ({ name, master }) =>
      `runs SENTINEL FAILOVER ${name}, which replaces ${formatAddress(master)} with a replica. Any client that keeps ` +
      'writing to the old master during the next ten seconds loses those writes, including your applications',
    inject: requestFailover,
    isOver: isOldMasterDemoted,
  },
  'kill-connection': {
    title: 'killing the connection',
    describe: ({ connectionName, master }) =>
      `runs CLIENT KILL on ${formatAddress(master)} for the drill's own connections, named ${connectionName}`,
    inject: killOwnConnections,
    isOver: () => Promise.resolve(true),
  },
  pause: {
    title: 'pausing writes',
    describe: ({ master, pauseMs }) =>
      `runs CLIENT PAUSE ${pauseMs} WRITE on ${formatAddress(master)}, which blocks the writes of all clients for ${pauseMs} ms`,
    inject: pauseWrites,
    isOver: () => Promise.resolve(true),
  },
};

async function requestFailover({ servers, resolver, name }: DrillTarget): Promise<void> {
  let failure: unknown = new Error(
    'no sentinel is connected, so the failover cannot be started. Run "switchmaster doctor"',
  );
  for (const address of resolver.topology.sentinels.filter(({ state }) => state === 'connected')) {
    try {
      using sentinel = await servers.connect('sentinel', address);
      await sentinel.request('SENTINEL', 'FAILOVER', name);
      return;
    } catch (error) {
      failure = error;
    }
  }
  throw failure;
}

async function isOldMasterDemoted({ servers, resolver, master }: DrillTarget): Promise<boolean> {
  const { phase, master: current } = resolver.topology;
  if (phase !== 'following' || !current || sameAddress(current, master)) return false;
  const upstream = await masterOf(servers, master);
  return upstream !== undefined && sameAddress(upstream, current);
}

async function masterOf(
  servers: DrillTarget['servers'],
  address: NodeAddress,
): Promise<NodeAddress | undefined> {
  using node = await servers.connect('node', address);
  const [, host, port] = toStrings(await node.request('ROLE'));
  return toAddress(host, port);
}

async function killOwnConnections({ servers, master, connectionName }: DrillTarget): Promise<void> {
  using node = await servers.connect('node', master);
  const [list = ''] = toStrings([await node.request('CLIENT', 'LIST', 'TYPE', 'normal')]);
  const rows = list.split('\n').map((line) => parseFields(line.trim().replaceAll(' ', ',')));
  const own = rows.filter((row) => row.get('name') === connectionName).flatMap((row) => row.get('id') ?? []);
  if (own.length === 0)
    throw new Error(
      `no connection to ${formatAddress(master)} is named ${connectionName}, so there is none to kill. Check that --client-options does not change the connection name, and that the user may run CLIENT SETNAME`,
    );
  for (const id of own) await node.request('CLIENT', 'KILL', 'ID', id);
}

async function pauseWrites({ servers, master, pauseMs }: DrillTarget): Promise<void> {
  using node = await servers.connect('node', master);
  await node.request('CLIENT', 'PAUSE', pauseMs, 'WRITE');
}
