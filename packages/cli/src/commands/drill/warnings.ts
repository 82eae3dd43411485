import type { ConnectionOptions } from '../../options/connection.ts';
import { openDeployment } from '../../servers/deployment.ts';
import { skipClientList } from '../../snapshot/client-list.ts';
import { collectSnapshot } from '../../snapshot/collect.ts';
import { describeRunningSync, unsynchronizedReplicas } from '../../servers/replica-rows.ts';
import { parseInfo } from '../../servers/replies.ts';
import { secondAddressWarnings } from '../../diagnosis/second-address.ts';
import type { DrillTarget } from './target.ts';

/* These checks never fail a drill: its own steps report a server that cannot be queried. */

export async function warningsBeforeFailover(
  options: ConnectionOptions,
  signal: AbortSignal,
): Promise<string[]> {
  try {
    using deployment = await openDeployment(options, signal);
    return secondAddressWarnings(
      await collectSnapshot(deployment, signal, { clientListReader: skipClientList }),
    );
  } catch {
    return [];
  }
}

export async function warningAfterDrill({ resolver, servers }: DrillTarget): Promise<string | undefined> {
  const { master } = resolver.topology;
  try {
    using node = master && (await servers.connect('node', master));
    const info = parseInfo((await node?.request('INFO', 'replication')) ?? null);
    return describeRunningSync(unsynchronizedReplicas(info));
  } catch {
    return undefined;
  }
}
