import { formatAddress } from '@switchmaster/core';
import { sameAddress } from '@switchmaster/core/internal';
import type { Diagnosis } from '../../diagnosis/run-rules.ts';
import type { Snapshot } from '../../snapshot/snapshot.ts';

/** Removes a finding's commands if one is for a load-balanced address, where redis-cli could reach any sentinel. */
export function withoutBalancedCommands(finding: Diagnosis, { sentinels }: Snapshot): Diagnosis {
  const { commands = [], explanation = '', newMaster } = finding;
  const balanced = sentinels.find(
    ({ isBalanced, address }) => isBalanced && commands.some(({ at }) => sameAddress(at, address)),
  );
  if (!balanced) return finding;
  const repair = newMaster ? ' Run "switchmaster repair".' : '';
  const todo = `${explanation}${repair} No commands are shown, because ${formatAddress(balanced.address)} leads to several sentinels. To get them, pass each sentinel's own address with --sentinel.`;
  return { ...finding, todo: todo.trim(), intro: todo.trim(), commands: [], question: undefined };
}
