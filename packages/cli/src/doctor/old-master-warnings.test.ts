import { describe, expect, it } from 'vitest';
import { aNode, healthySnapshot, info, nodes, sentinels } from '../../test/healthy-snapshot.ts';
import { unreachable } from '../../test/broken-snapshots.ts';
import { oldMasterWarnings } from './old-master-warnings.ts';
import type { Snapshot } from './snapshot.ts';

const stray = { host: '10.0.0.9', port: 6379 };
const line = (where: string): string =>
  ` Before the next start of ${where}, put "replicaof 10.0.0.2 6379" into the configuration there: an old master would come back as a second one.`;
const confirmation = (where: string): string => `Is the process of ${where} ended, or the machine off?`;

describe('an old master that comes back when 10.0.0.2 was promoted by hand', () => {
  it.each<[string, Partial<Snapshot>, string, string | undefined]>([
    ['is none', {}, '', undefined],
    ['was killed', nodes({ '10.0.0.1': { failure: unreachable } }), line('10.0.0.1:6379'), undefined],
    [
      'hangs',
      nodes({ '10.0.0.1': { failure: { reason: 'silent', message: '' } } }),
      line('10.0.0.1:6379'),
      confirmation('10.0.0.1:6379'),
    ],
    [
      'is out of sight',
      nodes({ '10.0.0.1': { failure: { reason: 'unreachable', message: 'EHOSTUNREACH' } } }),
      line('10.0.0.1:6379'),
      confirmation('10.0.0.1:6379'),
    ],
    [
      'loads its data',
      nodes({ '10.0.0.1': { info: info('10.0.0.1', { loading: 1 }) } }),
      line('10.0.0.1:6379'),
      confirmation('10.0.0.1:6379'),
    ],
    [
      'is known to replicas alone',
      nodes({ '10.0.0.2': { replicates: stray }, '10.0.0.3': { replicates: stray } }),
      line('10.0.0.9:6379'),
      confirmation('10.0.0.9:6379'),
    ],
    [
      'is named by a sentinel that is away',
      sentinels({ 3: { failure: unreachable } }),
      ' Before the next start of 10.0.1.3:26379, delete all lines about this master from the configuration there: such a sentinel would make the others name the old one again.',
      undefined,
    ],
  ])('%s', (_, change, text, question) => {
    expect(oldMasterWarnings(healthySnapshot(change), aNode('10.0.0.2'), true)).toEqual({ text, question });
  });

  it('is demoted by sentinels that still know it', () => {
    const dead = nodes({ '10.0.0.1': { failure: unreachable } });
    expect(oldMasterWarnings(healthySnapshot(dead), aNode('10.0.0.2'), false).text).toBe('');
  });
});
