import { expect, it } from 'vitest';
import { unreachable } from '../../../test/broken-snapshots.ts';
import { config, healthySnapshot, info, nodes, replicaRow, row } from '../../../test/healthy-snapshot.ts';
import { aContext } from '../../../test/program.ts';
import { renderAdvice } from '../../diagnosis/advice.ts';
import { headlineOf } from '../../diagnosis/headline.ts';
import { runRules } from '../../diagnosis/run-rules.ts';
import { resetSentinels } from '../../diagnosis/sentinel-reset.ts';
import type { NodeSnapshot, Snapshot } from '../../snapshot/snapshot.ts';
import { createOutput } from '../../terminal/output.ts';
import { withCausesFirst } from './causes-first.ts';
import { renderAll } from './render-all.ts';
import { renderReport } from './render.ts';

const link = (ip: string, more = {}) =>
  row({ ip, port: 6379, state: 'online', offset: 5000, lag: 0, ...more });
const unlinked = { info: info('10.0.0.3', { master_link_status: 'down' }) };
const chained = { replicates: { host: '10.0.0.2', port: 6379 } };

/** A master that needs `minimum` replicas. 10.0.0.2 is in sync, and 10.0.0.3 is not. */
function snapshotWith(replica: Partial<NodeSnapshot>, listed?: object, minimum = 2): Snapshot {
  const master = {
    info: info('10.0.0.1', { min_slaves_good_slaves: 1 }),
    config: config({ 'min-replicas-to-write': minimum }),
    replicas: [link('10.0.0.2'), ...(listed ? [link('10.0.0.3', listed)] : [])],
  };
  const snapshot = healthySnapshot(nodes({ '10.0.0.1': master, '10.0.0.3': replica }));
  const flags = replica.failure ? 'slave,s_down' : 'slave';
  const replicas = [replicaRow('10.0.0.2'), replicaRow('10.0.0.3', { flags })];
  return { ...snapshot, sentinels: snapshot.sentinels.map((one) => ({ ...one, replicas })) };
}

const diagnose = (snapshot: Snapshot) => withCausesFirst(runRules(snapshot), snapshot);
const output = createOutput(aContext().context, {});

it.each<[string, string, Snapshot]>([
  ['replicates another node', 'wrong-master', snapshotWith(chained)],
  ['is down', 'node-down', snapshotWith({ failure: unreachable, role: undefined, replicates: undefined })],
  ['is a master', 'stale-master', snapshotWith({ role: 'master', replicates: undefined })],
  ['has lost its link', 'replica-link', snapshotWith(unlinked)],
  ['lacks masterauth', 'master-auth', snapshotWith({ ...unlinked, hasMasterAuth: false })],
  ['is synchronizing', 'replica-link', snapshotWith(unlinked, { state: 'send_bulk', offset: 0 })],
  ['does not acknowledge', 'replica-lag', snapshotWith({}, { lag: 20 })],
])('explains NOREPLICAS first if a replica %s', (_, rule, snapshot) => {
  const findings = diagnose(snapshot);
  expect(findings[0]).toMatchObject({ rule, severity: 'problem' });
  expect(findings.findLast(({ severity }) => severity === 'problem')?.rule).toBe('refuses-writes');
  expect(headlineOf(snapshot).text).toContain(findings[0]?.what);
});

it('the backup of a second master comes before the advice for another replica', () => {
  const second = {
    role: 'master',
    replicates: undefined,
    info: info('10.0.0.2', { db0: 'keys=5' }),
  } as const;
  const master = { info: info('10.0.0.1', { min_slaves_good_slaves: 0 }), replicas: [] };
  const snapshot = healthySnapshot(nodes({ '10.0.0.1': master, '10.0.0.2': second, '10.0.0.3': chained }));
  expect(headlineOf(snapshot).text).toMatch(/10.0.0.2:6379 is a master.* Back it up now/);
});

it('changes nothing while the master has enough replicas', () => {
  const snapshot = snapshotWith(chained, undefined, 1);
  expect(diagnose(snapshot)).toEqual(runRules(snapshot));
});

it('does not blame masterauth if a replica replicates another node', () => {
  const found = diagnose(snapshotWith({ ...unlinked, ...chained }));
  expect(found.find(({ rule }) => rule === 'replica-link')?.todo).toBe(
    'See the rule wrong-master: 10.0.0.3:6379 replicates another node.',
  );
});

it.each([
  [5000, true],
  [5001, false],
])('if the master began its own stream at %i, a backup of the replica comes first: %s', (offset, isAhead) => {
  const replica = { ...chained, info: info('10.0.0.3', { master_replid: 'aa', slave_repl_offset: 5000 }) };
  const before = snapshotWith(replica);
  const promoted = { min_slaves_good_slaves: 1, master_replid2: 'aa', second_repl_offset: offset };
  const [master, ...others] = before.nodes as [NodeSnapshot, ...NodeSnapshot[]];
  const snapshot = { ...before, nodes: [{ ...master, info: info('10.0.0.1', promoted) }, ...others] };
  expect(headlineOf(snapshot).text).toContain(isAhead ? 'Back it up now' : 'Make it replicate');
  expect(diagnose(snapshot)[0]?.question !== undefined).toBe(isAhead);
});

it.each<[string, Partial<NodeSnapshot>, boolean]>([
  ['is connected', {}, true],
  ['replicates another node', chained, false],
  ['has lost its link', unlinked, false],
  ['is a master', { role: 'master', replicates: undefined }, false],
])('SENTINEL RESET is advised only if no node is lost by it: another replica %s', (_, replica, isAdvised) => {
  const snapshot = healthySnapshot(nodes({ '10.0.0.3': replica }));
  const { todo, commands } = renderAdvice(resetSentinels('Restart it.', snapshot), snapshot, () => undefined);
  expect(commands.length > 0).toBe(isAdvised);
  expect(todo).toMatch(/^Restart it\./);
});

it('a restart is not advised while the master does not work', () => {
  const snapshot = healthySnapshot(nodes({ '10.0.0.1': { role: 'replica' }, '10.0.0.3': unlinked }));
  const { todo } = renderAdvice(resetSentinels('Restart it.', snapshot), snapshot, () => undefined);
  expect(todo).toMatch(/^Do not change this during the outage/);
});

it.each([true, false])('shows a warning in an outage only if its rule is named: %s', (areRulesNamed) => {
  const snapshot = healthySnapshot(nodes({ '10.0.0.1': { writesPaused: true }, '10.0.0.3': chained }));
  const findings = diagnose(snapshot);
  const reports = [
    renderReport(snapshot, findings, { ...output, lines: () => [], areRulesNamed }),
    renderAll([{ snapshot, findings }], output, areRulesNamed),
  ];
  for (const report of reports) expect(report.includes('10.0.0.3:6379 replicates')).toBe(areRulesNamed);
});
