import { formatAddress } from '@switchmaster/core';
import { clientRows } from '../../servers/replies.ts';
import { quote } from '../../terminal/quote.ts';
import { requestFailover, unfinishedFailover } from './failover.ts';
import { awaitReadiness } from './readiness.ts';
import type { DrillContext, DrillTarget } from './target.ts';

/** A fault that a drill can inject into a live deployment. */
export interface Fault {
  /** Logged when the fault is injected. */
  readonly title: string;
  /** Describes the fault, for the confirmation prompt. */
  describe(target: DrillTarget): string;
  /** Waits until the fault is safe to inject. */
  prepare?(context: DrillContext): Promise<unknown>;
  /** Throws unless a server has accepted the fault. */
  inject(context: DrillContext): Promise<void>;
  /** What has yet to happen before the fault is over, if anything. */
  unfinished?(target: DrillTarget): Promise<string | undefined>;
}

export const faultNames = ['failover', 'kill-connection', 'pause'] as const;

export type FaultName = (typeof faultNames)[number];

export const faults: Readonly<Record<FaultName, Fault>> = {
  failover: {
    title: 'failing over, and waiting for the old master to become a replica',
    describe: ({ name, master }) =>
      `runs SENTINEL FAILOVER ${quote(name, 'redis-cli')}, which replaces ${formatAddress(master)} with a replica. Any client that keeps ` +
      'writing to the old master during the next ten seconds loses those writes, including your applications',
    prepare: awaitReadiness,
    inject: requestFailover,
    unfinished: unfinishedFailover,
  },
  'kill-connection': {
    title: 'killing the connection',
    describe: ({ connectionName, master }) =>
      `runs CLIENT KILL on ${formatAddress(master)} for the drill's own connections, named ${connectionName}`,
    inject: ({ target }) => killOwnConnections(target),
  },
  pause: {
    title: 'pausing writes',
    describe: ({ master, pauseMs }) =>
      `runs CLIENT PAUSE ${pauseMs} WRITE on ${formatAddress(master)}, which blocks the writes of all clients for ${pauseMs} ms`,
    inject: ({ target }) => pauseWrites(target),
  },
};

async function killOwnConnections({ servers, master, connectionName }: DrillTarget): Promise<void> {
  using node = await servers.connect('node', master);
  const rows = clientRows(await node.request('CLIENT', 'LIST', 'TYPE', 'normal'));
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
