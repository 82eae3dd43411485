import { expect, it } from 'vitest';
import { healthySnapshot, infoRow, nodes } from '../../test/healthy-snapshot.ts';
import { wrongMaster } from '../diagnosis/rules/wrong-master.ts';
import { roleOf } from './query-node.ts';

it.each([
  ['ROLE', roleOf(['slave', '[127.0.0.1]', 6379, 'connect', -1], infoRow({}))],
  ['INFO', roleOf(null, infoRow({ role: 'slave', master_host: '[127.0.0.1]', master_port: 6379 }))],
])('a malformed master host in %s is named in the finding', (_, role) => {
  const findings = wrongMaster.check(healthySnapshot(nodes({ '10.0.0.2': role })));
  expect(findings.map(({ what }) => what)).toEqual([expect.stringContaining('replicates [127.0.0.1]:6379')]);
});
