import { describe, expect, it } from 'vitest';
import { aNode, healthySnapshot, info, nodes, sentinels } from '../../../test/healthy-snapshot.ts';
import { unreachable } from '../../../test/broken-snapshots.ts';
import { oldMasterWarnings } from './old-master-warnings.ts';
import type { Snapshot } from '../../snapshot/snapshot.ts';

const unknownMaster = { host: '10.0.0.9', port: 6379 };
const warning = (address: string): string =>
  ` Before you restart ${address}, add "replicaof 10.0.0.2 6379" to the config file, or an old master returns as a second master.`;
const confirmation = (address: string): string => `Have you stopped ${address}?`;

describe('warnings after a manual promotion of 10.0.0.2', () => {
  it.each<[string, Partial<Snapshot>, string, string | undefined]>([
    ['none if every server responds', {}, '', undefined],
    [
      'the old master was killed',
      nodes({ '10.0.0.1': { failure: unreachable } }),
      warning('10.0.0.1:6379'),
      undefined,
    ],
    [
      'the old master hangs',
      nodes({ '10.0.0.1': { failure: { reason: 'silent', message: '' } } }),
      warning('10.0.0.1:6379'),
      confirmation('10.0.0.1:6379'),
    ],
    [
      'the old master is unreachable',
      nodes({ '10.0.0.1': { failure: { reason: 'unreachable', message: 'EHOSTUNREACH' } } }),
      warning('10.0.0.1:6379'),
      confirmation('10.0.0.1:6379'),
    ],
    [
      'the old master is loading',
      nodes({ '10.0.0.1': { info: info('10.0.0.1', { loading: 1 }) } }),
      warning('10.0.0.1:6379'),
      confirmation('10.0.0.1:6379'),
    ],
    [
      'only the replicas know the old master',
      nodes({ '10.0.0.2': { replicates: unknownMaster }, '10.0.0.3': { replicates: unknownMaster } }),
      warning('10.0.0.9:6379'),
      confirmation('10.0.0.9:6379'),
    ],
    [
      'a sentinel is down',
      sentinels({ 3: { failure: unreachable } }),
      ' Before you restart 10.0.1.3:26379, delete all lines about this master from sentinel.conf, or the other sentinels switch back to the old master.',
      undefined,
    ],
  ])('%s', (_, change, text, question) => {
    expect(oldMasterWarnings(healthySnapshot(change), aNode('10.0.0.2'), true)).toEqual({ text, question });
  });

  it('none if the sentinels still know the old master', () => {
    const dead = nodes({ '10.0.0.1': { failure: unreachable } });
    expect(oldMasterWarnings(healthySnapshot(dead), aNode('10.0.0.2'), false).text).toBe('');
  });
});
