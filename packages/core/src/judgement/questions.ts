import type { Question } from '../wire/access.ts';

/** The questions to a sentinel about one master. The answers make up a `Report`. */
export function questionsAbout(name: string): readonly Question[] {
  return [
    // A plain client asks only this question.
    { wordings: [['SENTINEL', 'GET-MASTER-ADDR-BY-NAME', name]] },
    {
      wordings: [['SENTINEL', 'MASTER', name]],
      without: 'a new master counts only once most of the sentinels name it',
    },
    {
      // Servers before Redis 5 know only `SLAVES`.
      wordings: [
        ['SENTINEL', 'REPLICAS', name],
        ['SENTINEL', 'SLAVES', name],
      ],
      without: 'clients that want a replica read from the master',
    },
    {
      wordings: [['SENTINEL', 'SENTINELS', name]],
      without: 'only the sentinels that the options name are asked',
    },
    { wordings: [['INFO', 'server']], without: 'a planned failover pauses for 50 to 100 ms longer' },
  ];
}

export const sentinelId: Question = {
  wordings: [['SENTINEL', 'MYID']],
  without: 'a sentinel that has two addresses counts as two',
};

export const eventsCommand = 'SUBSCRIBE';

export const sentinelEvents: Question = {
  wordings: [[eventsCommand]],
  without: 'a failover is noticed late, and what is written meanwhile may be lost',
};

export const sentinelLives: Question = {
  wordings: [['PING'], ['SENTINEL', 'MYID']],
  without: 'a sentinel that hangs is noticed later',
};

export const nodeRole: Question = {
  wordings: [['ROLE'], ['INFO', 'replication']],
  without: 'a planned failover pauses for up to 50 ms longer',
};

/** Every user may run `HELLO`, which tells the role and no more. */
export const nodeRoleAlone: Question = {
  wordings: [['HELLO', 2]],
  without: 'a node counts as the master for as long as the sentinels name it',
};

export const nodeIsReady: Question = {
  wordings: [['PING']],
  without: 'a restarted master is used while it still loads its data',
};

/** Asks how much was written to a master, and whether the master needs replicas. */
export const nodeHistory: readonly Question[] = ['replication', 'persistence'].map((section) => ({
  wordings: [['INFO', section]],
  without:
    'nobody can say what a failover has lost, and writes are refused while a new master lacks replicas that it needs',
}));
