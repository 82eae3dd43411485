import { describe, expect, it } from 'vitest';
import { unreachable } from '../../../test/broken-snapshots.ts';
import { aNode, aSentinel, info, masterRow, replicaRow } from '../../../test/healthy-snapshot.ts';
import { isSameMethod, recoveryFor } from '../../commands/repair/end-outage.ts';
import type { Row } from '../../servers/replies.ts';
import { renderAdvice } from '../advice.ts';
import type { NodeSnapshot, Snapshot } from '../../snapshot/snapshot.ts';
import { recoveryAdvice } from './advice.ts';

type Fields = Readonly<Record<string, string | number>>;

const dead = (host: string): NodeSnapshot =>
  aNode(host, { failure: unreachable, role: undefined, replicates: undefined, info: new Map() });

/** A replica that lost its link when the master died, 3 s ago. */
const replica = (host: string, fields: Fields = {}): NodeSnapshot =>
  aNode(host, { info: info(host, { slave_repl_offset: 900, master_link_down_since_seconds: 3, ...fields }) });

function promoted(host: string, formerId: string, fields: Fields = {}): NodeSnapshot {
  const ids = { master_replid: 'b'.repeat(40), master_replid2: formerId.repeat(40) };
  return aNode(host, { role: 'master', replicates: undefined, info: info(host, { ...ids, ...fields }) });
}

/** The row of a sentinel whose `INFO` is up to date. */
function rowOf({ address, info: fields, failure }: NodeSnapshot): Row {
  return replicaRow(address.host, {
    flags: failure ? 's_down,slave' : 'slave',
    'last-ok-ping-reply': failure ? 20_000 : 0,
    'slave-priority': fields.get('slave_priority') ?? 100,
    'slave-repl-offset': fields.get('slave_repl_offset') ?? 0,
    'master-link-down-time': 1000 * Number(fields.get('master_link_down_since_seconds') ?? 0),
  });
}

/** The master is dead. By default the sentinels wait another 27 s. */
function outage(nodes: readonly NodeSnapshot[], fields: Fields = {}, rows = nodes.map(rowOf)): Snapshot {
  const master = masterRow({ 'down-after-milliseconds': 30_000, 'last-ok-ping-reply': 3000, ...fields });
  const sentinels = [1, 2, 3].map((number) => aSentinel(number, { master, replicas: rows }));
  return { name: 'mymaster', at: 0, nodes: [dead('10.0.0.1'), ...nodes], unmonitored: [], sentinels };
}

const overdue = { flags: 'master,s_down,o_down', 's-down-time': 60_000, 'last-ok-ping-reply': 61_000 };
const unlisted = (
  nodes: readonly NodeSnapshot[],
  unmonitored: readonly NodeSnapshot[] = [],
  more: Fields = {},
) => ({
  ...outage(nodes, { ...overdue, ...more }, []),
  unmonitored,
});
const soon = { 'down-after-milliseconds': 5000 };
const withKeys = replica('10.0.0.3', { db0: 'keys=5', master_replid: 'a'.repeat(40) });
const inSync = [replica('10.0.0.2'), replica('10.0.0.3')];
const stalePreferred = [
  replica('10.0.0.2'),
  replica('10.0.0.3', { slave_repl_offset: 400, slave_priority: 10 }),
];
const cutOffLong = [replica('10.0.0.2', { master_link_down_since_seconds: 25 })];
const tooLate = {
  flags: 'master,s_down',
  's-down-time': 2000,
  'down-after-milliseconds': 1000,
  'last-ok-ping-reply': 25_000,
};

describe('recoveryAdvice()', () => {
  it.each<[string, Snapshot, RegExp]>([
    [
      'waits for a failover that is due and selects the newest data',
      outage(inSync, soon),
      /^Wait: .* within 4 s/,
    ],
    [
      'forces a failover that is not due soon',
      outage(inSync),
      /, run SENTINEL FAILOVER mymaster at 10.0.1.1:26379\.$/,
    ],
    [
      'does not wait for a failover that would select older data',
      outage(stalePreferred, soon),
      /would promote 10.0.0.3:6379.* replica-priority 1000010 at 10.0.0.3:6379, then after 2 s SENTINEL FAILOVER.* replica-priority 10 /,
    ],
    [
      'waits for the next INFO if the sentinel has not seen the link go down',
      outage(stalePreferred, {}, [replicaRow('10.0.0.2'), replicaRow('10.0.0.3', { 'slave-priority': 10 })]),
      /after 11 s SENTINEL FAILOVER/,
    ],
    [
      'raises down-after-milliseconds temporarily if the links have been down too long',
      outage(cutOffLong, tooLate),
      /down too long.* down-after-milliseconds 120000 .* SENTINEL FAILOVER .* down-after-milliseconds 1000 /,
    ],
    [
      'does not wait for a failover in progress that has no eligible replica',
      outage(cutOffLong, {
        ...tooLate,
        flags: 'master,s_down,failover_in_progress',
        'failover-state': 'wait_start',
      }),
      /^Promote a replica now/,
    ],
    [
      'asks before it overrides replica-priority 0',
      outage([replica('10.0.0.2', { slave_priority: 0 })]),
      /despite its replica-priority 0\? .* replica-priority 0 and CONFIG REWRITE/,
    ],
    [
      'prefers a master that ran after the replica lost its link',
      outage(cutOffLong, soon),
      /^Recover the newest data first: 10.0.0.1:6379 may have newer data (?!.*Do not start).* start no node.* lost or unavailable\?/,
    ],
    [
      'starts the master first if no node responds',
      outage([dead('10.0.0.2')]),
      /If the master 10.0.0.1:6379 has an append-only file with all its data, start it\. If .*has lost data.*, keep it stopped.* start the replica 10.0.0.2:6379/,
    ],
    [
      'compares sizes if a restart lost an offset',
      outage([
        replica('10.0.0.2', { db0: 'keys=50' }),
        replica('10.0.0.3', { db0: 'keys=550', slave_repl_offset: 1, master_link_down_since_seconds: -1 }),
      ]),
      /550 keys.* Is the data of 10.0.0.3:6379 the newest\?/,
    ],
    [
      'does not guess while a replica rejects the credentials',
      outage([aNode('10.0.0.2', { failure: { reason: 'refused', message: '' } })]),
      /it is unknown which node has the newest data/,
    ],
    [
      'switches to a listed node that was promoted by hand, without SENTINEL REMOVE',
      outage([promoted('10.0.0.2', 'a')]),
      /^Switch the sentinels to 10.0.0.2:6379(?!.*REMOVE).*SENTINEL FAILOVER/,
    ],
    [
      'asks before it discards the writes of a node that was promoted by hand',
      outage([promoted('10.0.0.2', 'a', { db0: 'keys=9', master_repl_offset: 800 }), withKeys]),
      /Have you backed up 10.0.0.2:6379/,
    ],
    [
      'asks before it switches to a node that was behind at its promotion',
      outage([promoted('10.0.0.2', 'a', { second_repl_offset: 500 }), withKeys]),
      /Have you backed up 10.0.0.3:6379/,
    ],
    [
      'asks before a failover that may promote an empty node instead',
      outage([
        promoted('10.0.0.2', 'a', { db0: 'keys=9' }),
        replica('10.0.0.3', { master_replid: 'a'.repeat(40) }),
      ]),
      /in case the sentinels promote an empty node \(10.0.0.3:6379\)/,
    ],
    [
      'does not ask if that node had every write',
      outage([promoted('10.0.0.2', 'a', { second_repl_offset: 901 }), withKeys]),
      /^Switch the sentinels[^?]*$/,
    ],
    [
      'waits for a sentinel that is reconnecting to the replica',
      outage([replica('10.0.0.2')], {}, [
        replicaRow('10.0.0.2', { flags: 'slave,disconnected', 'last-ok-ping-reply': 800 }),
      ]),
      /the sentinels are reconnecting/,
    ],
    [
      'promotes by hand if the sentinels cannot reach the replica',
      outage([replica('10.0.0.2')], {}, [
        replicaRow('10.0.0.2', { flags: 'slave,disconnected', 'last-ok-ping-reply': 9000 }),
      ]),
      /run REPLICAOF NO ONE/,
    ],
    [
      'promotes an unlisted replica of a dead replica',
      unlisted([], [aNode('10.0.0.3', { replicates: { host: '10.0.0.2', port: 6379 } })]),
      /run REPLICAOF NO ONE at 10.0.0.3/,
    ],
    [
      'reconfigures the sentinels if none of them lists the promoted node',
      unlisted([promoted('10.0.0.2', 'a'), dead('10.0.0.3')]),
      /run SENTINEL REMOVE mymaster at 10.0.1.1/,
    ],
    [
      'reconfigures the sentinels for a promoted node from --node',
      unlisted([], [promoted('10.0.0.2', 'a')]),
      /run SENTINEL REMOVE mymaster at 10.0.1.1/,
    ],
    [
      'edits sentinel.conf instead if SENTINEL REMOVE would delete a script',
      unlisted([], [promoted('10.0.0.2', 'a')], { 'notification-script': '/notify' }),
      /"sentinel monitor" line .* would delete notification-script\.(?!.*SENTINEL REMOVE)/,
    ],
    [
      'switches back to the old master if its only replica was promoted and has lost its data',
      outage([promoted('10.0.0.2', '0', { db0: 'keys=9' })], soon),
      /keep it stopped.* promote 10.0.0.2:6379\..* Is the data of 10.0.0.1:6379 lost or unavailable\?.* SENTINEL FAILOVER/,
    ],
    [
      'does not switch back to the old master while another replica is down',
      outage([promoted('10.0.0.2', '0', { db0: 'keys=9' }), dead('10.0.0.3')]),
      /^Start the node with the newest data first/,
    ],
    ['does not switch to an only node that is empty', outage([promoted('10.0.0.2', '0')]), /^(?!.*10.0.0.2)/],
    [
      'ignores a replica that restarted as an empty master',
      unlisted([promoted('10.0.0.2', '0'), dead('10.0.0.3')]),
      /no replica responds either/,
    ],
  ])('%s', (_, snapshot, expected) => {
    expect(renderAdvice(recoveryAdvice(snapshot), snapshot, () => undefined).todo).toMatch(expected);
  });
});

it.each([
  [0, true],
  [9000, false],
])('the target last replied to the sentinels %i ms ago: repair continues: %s', (ms, continues) => {
  const nodes = [replica('10.0.0.2')];
  const confirmed = recoveryFor(outage(nodes));
  const current = recoveryFor(outage(nodes, {}, [replicaRow('10.0.0.2', { 'last-ok-ping-reply': ms })]));
  expect(current && confirmed && isSameMethod(current, confirmed)).toBe(continues);
});
