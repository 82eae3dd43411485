import { expect, it } from 'vitest';
import { unreachable } from '../../test/broken-snapshots.ts';
import { config, healthySnapshot, info, infoRow, nodes, row, settings } from '../../test/healthy-snapshot.ts';
import { aContext } from '../../test/program.ts';
import { createOutput } from '../terminal/output.ts';
import { headlineOf } from './headline.ts';
import { renderAll } from '../commands/doctor/render-all.ts';
import type { NodeSnapshot, Snapshot } from '../snapshot/snapshot.ts';

const master = (change: Partial<NodeSnapshot>): Partial<Snapshot> => nodes({ '10.0.0.1': change });
const rejecting = master({ failure: { reason: 'refused', message: 'NOAUTH' } });
const paused = settings({ 'down-after-milliseconds': 1_800_500, flags: 'master,disconnected' });

it.each<[string, Partial<Snapshot>, boolean | undefined, RegExp]>([
  ['a healthy master', {}, true, /^Master 10.0.0.1:6379 accepts writes\.$/],
  ['wrong credentials', rejecting, undefined, /^It is unknown .* Check --node-username/],
  ['INFO is denied', master({ info: infoRow({}) }), undefined, /^It is unknown/],
  ['only the sentinels reach the master', master({ failure: unreachable }), undefined, /^It is unknown/],
  ['CLIENT PAUSE', master({ writesPaused: true }), false, /has paused writes/],
  [
    'a stuck FAILOVER',
    master({ info: info('10.0.0.1', { master_failover_state: 'waiting-for-sync' }) }),
    false,
    /running FAILOVER/,
  ],
  ['MISCONF, with CONFIG denied', master({ pingError: 'MISCONF', config: row({}) }), false, /MISCONF/],
  [
    'no replica in sync, with CONFIG denied',
    master({ info: info('10.0.0.1', { min_slaves_good_slaves: 0 }), config: row({}) }),
    false,
    /0 replicas in sync/,
  ],
  [
    'a missing replica, with CONFIG denied',
    master({ info: info('10.0.0.1', { min_slaves_good_slaves: 1 }), config: row({}) }),
    undefined,
    /^It is unknown .* 1 of 2 replicas/,
  ],
  [
    'a missing replica that the sentinels do not list, with CONFIG denied',
    {
      ...settings({ 'num-slaves': 3 }),
      ...master({ info: info('10.0.0.1', { min_slaves_good_slaves: 2 }), config: row({}) }),
    },
    undefined,
    /^It is unknown .* 2 of 3 replicas/,
  ],
  [
    'enough replicas in sync',
    master({ info: info('10.0.0.1', { min_slaves_good_slaves: 1 }), config: config({}) }),
    true,
    /accepts/,
  ],
  [
    'an outage during a pause',
    { ...paused, ...master({ failure: unreachable }) },
    false,
    /^[^.]*paused.* No writes are possible\./,
  ],
])('%s', (_, change, writable, text) => {
  const headline = headlineOf(healthySnapshot(change));
  expect(headline.text).toMatch(text);
  expect(headline.writable).toBe(writable);
});

it.each<[readonly Partial<Snapshot>[], string]>([
  [[{}, {}], 'All 2 masters accept writes.'],
  [[{}, rejecting], 'It is unknown whether writes work at 1 of 2 masters.'],
  [[{}, master({ writesPaused: true })], 'Writes are unavailable at 1 of 2 masters.'],
  [[], 'The sentinels monitor no master.'],
])('summarizes several masters (%#)', (changes, summary) => {
  const reports = changes.map((change) => ({ snapshot: healthySnapshot(change), findings: [] }));
  expect(renderAll(reports, createOutput(aContext().context, {})).split('\n')[0]).toBe(summary);
});
