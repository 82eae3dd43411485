import { expect, test } from 'vitest';
import type { ClusterSentinel } from './member.ts';
import { currentGroup } from './sentinel-view.ts';

/** A sentinel that switches to a new master and epoch after this many replies. */
function switchingAfter(replies: number): ClusterSentinel {
  let replied = 0;
  const command = (_: string, subcommand: string): Promise<string[]> => {
    const [host, epoch] = replied++ < replies ? ['old', '1'] : ['new', '2'];
    if (subcommand === 'REPLICAS') return Promise.resolve([]);
    return Promise.resolve(subcommand === 'MASTER' ? ['config-epoch', epoch] : [host, '6379']);
  };
  return { client: () => Promise.resolve({ command, [Symbol.dispose]() {} }) } as unknown as ClusterSentinel;
}

test.each([1, 2])(
  'never pairs the old master with the epoch of a failover after reply %i',
  async (replies) => {
    const { master, epoch } = await currentGroup(switchingAfter(replies), 'mymaster', 2);
    expect([master.host, epoch]).not.toEqual(['old', 2]);
  },
);
