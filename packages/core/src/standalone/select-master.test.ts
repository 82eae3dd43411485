import { describe, expect, it } from 'vitest';
import { formatAddress, type NodeAddress } from '../address.ts';
import { SwitchmasterError } from '../errors.ts';
import { markBusy } from '../nodes/busy.ts';
import type { NodeReport, Route } from './node-reports.ts';
import { maxSilenceMs, selectMaster, type CurrentMaster } from './select-master.ts';

type Role = NodeReport['role'];

const at = (host: string): NodeAddress => ({ host, port: 6379 });
const route = (name: string, ip: string): Route => ({ node: at(name), address: at(ip) });
const [a, a2, b] = [route('a', '10.0.0.1'), route('a', '10.0.1.1'), route('b', '10.0.0.2')];

const master = (offset = 0): Role => ({ kind: 'master', offset });
const replicaOf = (host: string, linkUp = true): Role => ({
  kind: 'replica',
  of: at(host),
  linkUp,
  offset: 0,
});
const failure = (error: Error): Role => ({ kind: 'unreachable', error });
const refused = failure(new SwitchmasterError('MASTER_UNREACHABLE', 'ECONNREFUSED'));
const silent = failure(new SwitchmasterError('TIMED_OUT', 'No reply.'));
const busy = failure(markBusy(new SwitchmasterError('MASTER_UNREACHABLE', 'BUSY')));

const says = (from: Route, role: Role, runId?: string): NodeReport => ({
  ...from,
  role,
  runId,
  isListed: true,
});

function select(reports: readonly NodeReport[], current?: CurrentMaster): string {
  const selection = selectMaster(reports, current);
  if (!('master' in selection)) return selection.action;
  const hosts = new Set([selection.master.node, selection.master.address].map(formatAddress));
  return [selection.action, ...hosts].join(' ').replaceAll(':6379', '');
}

it.each<[string, NodeReport[], string]>([
  ['the node with the role master', [says(a, replicaOf('c')), says(b, master())], 'use b 10.0.0.2'],
  ['the highest offset among several masters', [says(a, master(1)), says(b, master(2))], 'use b 10.0.0.2'],
  ['the first of equal masters', [says(b, master()), says(a, master())], 'use b 10.0.0.2'],
  ['the master at the end of a chain', [says(a, replicaOf('10.0.0.2')), says(b, replicaOf('c'))], 'follow c'],
  ['the master of a replica', [says(a, replicaOf('c'))], 'follow c'],
  [
    'a configured node under its name',
    [says(a, replicaOf('10.0.0.2')), says(b, silent)],
    'follow b 10.0.0.2',
  ],
  ['not the master of a disconnected replica', [says(a, replicaOf('c', false))], 'wait'],
  ['none if no node replies', [says(a, refused)], 'wait'],
])('at startup: %s', (_, reports, expected) => {
  expect(select(reports)).toBe(expected);
});

describe('the master in use', () => {
  const other = says(b, master(9));
  const moved = says(a2, master(), '2');
  const long = { monitored: silent, silentMs: maxSilenceMs };
  const retired = { isConfigured: false, isRetired: true };
  const crashed = { monitored: refused, hasClients: false };

  it.each<[string, Partial<CurrentMaster>, NodeReport[], string]>([
    ['is kept if another node is a master too', {}, [says(a, master()), other], 'keep'],
    ['is kept if its name leads to another master', {}, [says(a2, master(9))], 'keep'],
    ['is kept if its name leads to a replica', {}, [says(a2, replicaOf('c'))], 'keep'],
    ['is kept if new connections reach a replica', {}, [says(a, replicaOf('c')), other], 'keep'],
    ['is kept if it refuses only new connections', { hasClients: false }, [says(a, refused), other], 'keep'],
    ['is kept if only its monitor has failed', long, [says(a, master()), other], 'keep'],
    ['is kept if its address has caught up', { monitored: replicaOf('c') }, [says(a, master())], 'keep'],

    ['is left if all writers are elsewhere', { writers: new Set(['2']) }, [moved, other], 'use a 10.0.1.1'],
    [
      'is kept while its name leads there too',
      { writers: new Set(['2']) },
      [says(a, master(), '1'), moved],
      'keep',
    ],
    ['is kept if one writer is left', { writers: new Set(['1', '2']) }, [moved], 'keep'],
    ['is kept if one writer may be left', { writers: new Set([undefined, '2']) }, [moved], 'keep'],
    ['is kept if only DNS leads readers elsewhere', { ...retired, readers: new Set(['3']) }, [moved], 'keep'],
    ['is kept without clients', { isRetired: true }, [moved], 'keep'],
    ['is left without clients if it was named and is retired', retired, [moved], 'use a 10.0.1.1'],
    [
      'is kept for its writers although it is retired',
      { ...retired, writers: new Set(['1']) },
      [moved],
      'keep',
    ],
    ['is kept for readers', { readers: new Set(['2']) }, [moved], 'keep'],
    [
      'is left if the replica that has named it is promoted',
      { ...retired, readers: new Set(['2']) },
      [moved],
      'use a 10.0.1.1',
    ],

    [
      'is awaited while it is late',
      { ...long, silentMs: maxSilenceMs - 1 },
      [says(a, silent), other],
      'wait',
    ],
    [
      'is awaited while it is late, also without clients',
      { ...crashed, monitored: silent },
      [says(a, refused), other],
      'wait',
    ],
    ['is awaited until a refusal is confirmed', crashed, [other], 'wait'],
    ['is awaited while it runs a script', { ...crashed, monitored: busy }, [says(a, busy), other], 'wait'],
    ['is awaited while a client is connected', { monitored: refused }, [says(a, refused), other], 'wait'],
    [
      'is awaited if its name leads to another process',
      { monitored: refused },
      [says(a, refused), says(a2, master(), '2')],
      'wait',
    ],
    [
      'is reached at another address of its name',
      { monitored: refused },
      [says(a, refused), says(a2, master(), '1')],
      'use a 10.0.1.1',
    ],

    ['is replaced if it is a replica', { monitored: replicaOf('c') }, [other], 'use b 10.0.0.2'],
    [
      'is replaced if only the poll shows that',
      { monitored: silent },
      [says(a, replicaOf('c')), other],
      'use b 10.0.0.2',
    ],
    [
      'is replaced if it hangs as a replica',
      { monitored: silent, wasDemoted: true },
      [other],
      'use b 10.0.0.2',
    ],
    ['is replaced if it has crashed', crashed, [says(a, refused), other], 'use b 10.0.0.2'],
    ['is replaced after a long silence', long, [other], 'use b 10.0.0.2'],
    ['is replaced behind its name', long, [says(a2, master(), '2')], 'use a 10.0.1.1'],

    ['is followed to its master', { monitored: replicaOf('c') }, [says(a, replicaOf('c'))], 'follow c'],
    [
      "is not replaced by another replica's master",
      { monitored: replicaOf('c', false) },
      [says(b, replicaOf('d'))],
      'wait',
    ],
    [
      "is not replaced by a replica's master after a crash",
      crashed,
      [says(a, refused), says(b, replicaOf('c'))],
      'wait',
    ],
    [
      'is, if only a replica has named it too',
      { ...long, isConfigured: false },
      [says(b, replicaOf('c'))],
      'follow c',
    ],
    ['is kept while it works, if a replica has named it', { isConfigured: false }, [other], 'keep'],
  ])('%s', (_, changes, reports, expected) => {
    const healthy = {
      runId: '1',
      isConfigured: true,
      isRetired: false,
      monitored: master(),
      wasDemoted: false,
      hasClients: true,
      silentMs: 0,
      writers: new Set<string>(),
      readers: new Set<string>(),
    };
    expect(select(reports, { ...a, ...healthy, ...changes })).toBe(expected);
  });
});
