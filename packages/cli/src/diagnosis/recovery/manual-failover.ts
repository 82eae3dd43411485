import { sameAddress } from '@switchmaster/core/internal';
import { type Advice, replicate, runAt } from '../advice.ts';
import { monitorMaster } from '../monitoring.ts';
import { sharesReplicationId } from '../../snapshot/replication-history.ts';
import { masterOf, monitoringSentinels, type NodeSnapshot, type Snapshot } from '../../snapshot/snapshot.ts';
import { oldMasterWarnings } from './old-master-warnings.ts';

/**
 * Promotes `target` with `REPLICAOF`, and points the sentinels at it. This is the last resort, because the sentinels
 * drop every node that is down from their lists.
 *
 * The caller appends the returned `text` to its own advice. It has zero or more sentences, each with a leading space.
 */
export function manualFailover(
  snapshot: Snapshot,
  target: NodeSnapshot,
  replicas: readonly NodeSnapshot[],
): Pick<Advice, 'text' | 'question' | 'commands' | 'newMaster'> {
  const otherMasters = snapshot.unmonitored.filter(
    (node) => node.role === 'master' && sharesReplicationId(node, target),
  );
  const nodesToReconfigure = [...replicas, ...otherMasters].filter(
    ({ replicates }) => !replicates || !sameAddress(replicates, target.address),
  );
  const sentinels = monitoringSentinels(snapshot).filter(
    ({ masterAddress }) => masterAddress && !sameAddress(masterAddress, target.address),
  );
  const reconfiguresSentinels = target !== masterOf(snapshot);
  const monitor = monitorMaster(snapshot, reconfiguresSentinels ? sentinels : [], target.address);
  const isComplete = !reconfiguresSentinels || monitor.commands.length > 0;
  const warnings = oldMasterWarnings(snapshot, target, reconfiguresSentinels);
  return {
    text: `${isComplete ? '' : monitor.text}${warnings.text}`,
    question: warnings.question,
    commands: [
      ...(target.role === 'master' ? [] : runAt([target], ['REPLICAOF', 'NO', 'ONE'])),
      ...replicate(nodesToReconfigure, target),
      ...monitor.commands,
    ],
    newMaster: isComplete ? target.address : undefined,
  };
}
