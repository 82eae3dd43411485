import { formatAddress, type Servers } from '@switchmaster/core';
import { Line } from '../line.ts';
import { followInstead, rewriteConfig } from '../switchover/node-commands.ts';
import type { Remedy } from './remedies.ts';

/** Describes a remedy for the confirmation. */
export function describeRemedy(remedy: Remedy): string {
  const at = formatAddress(remedy.at);
  switch (remedy.kind) {
    case 'demote':
      return `makes ${at}, a second master, follow ${formatAddress(remedy.master)}, and ends the connections of its clients`;
    case 'priority':
      return `sets replica-priority of ${at} from ${remedy.now} to ${remedy.right}`;
    case 'down-after':
      return remedy.right === undefined
        ? `leaves down-after-milliseconds of sentinel ${at} at ${remedy.now}, since no other sentinel knows what it was: run SENTINEL SET there`
        : `sets down-after-milliseconds of sentinel ${at} from ${remedy.now} to ${remedy.right}`;
  }
}

export async function applyRemedy(servers: Servers, name: string, remedy: Remedy): Promise<void> {
  using line = new Line(servers, remedy.kind === 'down-after' ? 'sentinel' : 'node', remedy.at);
  switch (remedy.kind) {
    case 'demote':
      return await followInstead(line, remedy.master);
    case 'priority':
      await line.request('CONFIG', 'SET', 'replica-priority', remedy.right);
      return await rewriteConfig(line);
    case 'down-after':
      if (remedy.right === undefined) throw new Error('no other sentinel knows what it was');
      await line.request('SENTINEL', 'SET', name, 'down-after-milliseconds', remedy.right);
  }
}
