import dns from 'node:dns';
import { createServers } from '@switchmaster/core/internal/cli';
import { expect, it, onTestFinished, vi } from 'vitest';
import { openMember } from '../src/servers/member.ts';
import { findAtSameIp } from '../src/servers/sentinels/host-names.ts';
import { emptyReport } from '../src/servers/sentinels/report.ts';
import { assertNoLeaks, longTimeouts, optionsFor } from './doctor-support.ts';

assertNoLeaks();

// Only the message of core's error shows that the lookup was the problem.
it('a DNS lookup that has timed out is not repeated', async () => {
  const address = { host: 'sentinel.test', port: 26_379 };
  const options = optionsFor({ name: 'mymaster', sentinels: [address] }, longTimeouts);
  const servers = createServers({ ...options, sentinel: { lookup() {} } });
  const sentinel = { ...(await openMember(servers, 'sentinel', address)), ...emptyReport };
  const fail = (_host: string, _options: unknown, done: (error: Error) => void): void =>
    done(new Error('ENOTFOUND'));
  const lookup = vi.spyOn(dns, 'lookup').mockImplementation(fail as never);
  onTestFinished(() => lookup.mockRestore());
  const other = { ...sentinel, address: { ...address, host: 'other.test' }, error: undefined };
  await findAtSameIp(sentinel, [other], options);
  expect(lookup.mock.calls.map(([host]) => host)).toEqual(['other.test']);
});
