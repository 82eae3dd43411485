import { expect, test } from 'vitest';
import { aSentinel } from '../../../test/healthy-snapshot.ts';
import { ownSentinels } from './health.ts';

test('the own sentinels are those that the resolver has accepted, and their peers', () => {
  const [accepted, peer, rejected, unverified] = [aSentinel(1), aSentinel(2), aSentinel(4), aSentinel(5)];
  const status = { origin: 'configured', master: accepted.masterAddress, configEpoch: 0 } as const;
  const own = ownSentinels({ sentinels: [accepted, peer, rejected, unverified] }, [
    { ...status, ...accepted.address, state: 'connected' },
    { ...status, ...rejected.address, state: 'lost' },
    { ...status, ...unverified.address, state: 'connected', master: undefined },
  ]);
  expect(own).toEqual([accepted, peer]);
});
