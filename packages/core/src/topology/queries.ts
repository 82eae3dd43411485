import type { Query } from '../wire/permissions.ts';

/** The questions to a sentinel about one master. The answers make up a `Report`. */
export function masterQueries(name: string): readonly Query[] {
  return [
    // A plain client asks only this question.
    { variants: [['SENTINEL', 'GET-MASTER-ADDR-BY-NAME', name]] },
    {
      variants: [['SENTINEL', 'MASTER', name]],
      degradation: 'a new master counts only once most of the sentinels name it',
    },
    {
      // Servers before Redis 5 know only `SLAVES`.
      variants: [
        ['SENTINEL', 'REPLICAS', name],
        ['SENTINEL', 'SLAVES', name],
      ],
      degradation: 'clients that want a replica read from the master',
    },
    {
      variants: [['SENTINEL', 'SENTINELS', name]],
      degradation: 'only the sentinels that the options name are asked',
    },
    { variants: [['INFO', 'server']], degradation: 'a planned failover pauses for 50 to 100 ms longer' },
  ];
}

export const sentinelIdQuery: Query = {
  variants: [['SENTINEL', 'MYID']],
  degradation: 'a sentinel that has two addresses counts as two',
};

export const eventsCommand = 'SUBSCRIBE';

export const sentinelEventsQuery: Query = {
  variants: [[eventsCommand]],
  degradation: 'a failover is noticed late, and what is written meanwhile may be lost',
};

export const sentinelPingQuery: Query = {
  variants: [['PING'], ['SENTINEL', 'MYID']],
  degradation: 'a sentinel that hangs is noticed later',
};

export const nodeRoleQuery: Query = {
  variants: [['ROLE'], ['INFO', 'replication']],
  degradation: 'a planned failover pauses for up to 50 ms longer',
};

/** Every user may run `HELLO`, which tells the role and no more. */
export const nodeHelloQuery: Query = {
  variants: [['HELLO', 2]],
  degradation: 'a node counts as the master for as long as the sentinels name it',
};

export const nodePingQuery: Query = {
  variants: [['PING']],
  degradation: 'a restarted master is used while it still loads its data',
};

/** Asks how much was written to a master, and whether the master needs replicas. */
export const nodeInfoQueries: readonly Query[] = ['replication', 'persistence'].map((section) => ({
  variants: [['INFO', section]],
  degradation:
    'nobody can say what a failover has lost, and writes are refused while a new master lacks replicas that it needs',
}));
