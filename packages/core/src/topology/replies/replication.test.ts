import { expect, it } from 'vitest';
import { parseReplication } from './replication.ts';

const id = (letter: string): string => letter.repeat(40);

it.each([
  [
    'a master that was never a replica',
    ['master_failover_state:no-failover', `master_replid:${id('a')}`, `master_replid2:${id('0')}`],
    ['master_repl_offset:3129659', 'second_repl_offset:-1'],
    { history: { id: id('a'), offset: 3129659 }, wantsReplicas: false },
  ],
  [
    'a promoted master with min-replicas-to-write',
    ['min_slaves_good_slaves:0', `master_replid:${id('b')}`, `master_replid2:${id('a')}`],
    ['master_repl_offset:520', 'second_repl_offset:501', 'rdb_changes_since_last_save:7'],
    {
      changes: 7,
      history: { id: id('b'), offset: 520 },
      before: { id: id('a'), offset: 500 },
      wantsReplicas: true,
    },
  ],
  [
    'a former master',
    ['rdb_last_save_time:1700000000', 'cmdstat_set:calls=3,usec=9', 'cmdstat_xgroup|create:calls=1,usec=9'],
    ['publish', 'exec', 'get', 'client|kill'].map((name) => `cmdstat_${name}:calls=50,usec=9`),
    { snapshot: '1700000000', writeCalls: 4, wantsReplicas: false },
  ],
  [
    'a master whose replica is synchronizing',
    ['connected_slaves:1'],
    ['slave0:state=wait_bgsave'],
    { connectedReplicas: 1, wantsReplicas: false },
  ],
  [
    'a master with a replica that has stopped acknowledging',
    ['slave0:ip=10.0.0.2,port=6379,state=online,offset=9,lag=1'],
    [
      'slave1:ip=redis-2,port=6380,state=online,offset=9,lag=12',
      'slave2:ip=::1,port=6381,lag=2,type=replica',
      'slave3:ip=::1,port=0,state=online,offset=9,lag=2',
      'slave4:ip=::1,port=0,state=online,offset=0,lag=2',
    ],
    {
      silent: [
        { host: 'redis-2', port: 6380 },
        { host: '::1', port: 6381 },
        { host: '', port: 0 },
      ],
      wantsReplicas: false,
    },
  ],
  ['a server with no known fields', ['# Replication'], ['role:master'], { wantsReplicas: false }],
])('INFO replication of %s', (_, some, more, expected) => {
  expect(parseReplication([...some, ...more, ''].join('\r\n'))).toEqual({
    connectedReplicas: 0,
    silent: [],
    ...expected,
  });
});
