import { describe, expect, it } from 'vitest';
import { ReplyError, type Reply } from '../../wire/resp/reply.ts';
import { parseHello, parseRole } from './node-role.ts';

describe('parseRole', () => {
  it.each<[string, Reply, number, number]>([
    ['without replicas', ['master', 0, []], 0, 0],
    ['with replicas', ['master', 3129659, [['10.0.0.2', '6379', '3129242']]], 3129659, 1],
    ['with a very large offset', ['master', 9_007_199_254_740_993n, []], 9_007_199_254_740_992, 0],
    ['without an offset', ['master'], 0, 0],
  ])('reads a master %s', (_, reply, offset, replicas) => {
    const online = replicas > 0 ? [{ host: '10.0.0.2', port: 6379, offset: 3129242 }] : [];
    expect(parseRole(reply)).toEqual({ kind: 'master', offset, replicas, online });
  });

  it.each([
    ['70', [{ port: 0, offset: 70 }]],
    ['0', []],
  ])('lists a replica with port 0 only if it acknowledges: offset %s', (offset, online) => {
    expect(parseRole(['master', 70, [['10.0.0.2', '0', offset]]])).toMatchObject({ online });
  });

  it.each([
    ['none', false],
    ['connect', false],
    ['connecting', false],
    ['handshake', false],
    ['sync', false],
    ['connected', true],
    ['unknown', false],
  ])('reads a replica whose link is in the state %s', (state, linkUp) => {
    expect(parseRole(['slave', '10.0.0.1', 6379, state, 3167038])).toEqual({
      kind: 'replica',
      of: { host: '10.0.0.1', port: 6379 },
      linkUp,
      offset: 3167038,
    });
  });

  it.each<[string, Reply, number]>([
    ['an empty host', ['slave', '', 6379, 'connect', -1], -1],
    ['no port', ['slave', '10.0.0.1'], 0],
    ['port 0', ['slave', '10.0.0.1', 0, 'connect', -1], -1],
    ['a port that is not a number', ['slave', '10.0.0.1', 'port', 'connect', -1], -1],
  ])('reads a replica with %s as having no master', (_, reply, offset) => {
    expect(parseRole(reply)).toEqual({ kind: 'replica', of: undefined, linkUp: false, offset });
  });

  const address = { host: '10.0.0.1', port: 6379 };
  const activeReplica = ['active-replica', '10.0.0.1', 6379, 'connected', 7];
  it.each<[string, Reply, object]>([
    [
      'a Dragonfly master',
      ['master', [['10.0.0.1', '6379', 'online']]],
      { kind: 'master', online: [address] },
    ],
    [
      'a Dragonfly replica',
      ['slave', '10.0.0.1', '6379', 'online'],
      { of: address, linkUp: true, offset: 0 },
    ],
    ['an older one', ['replica', '10.0.0.1', '6379', 'stable_sync'], { of: address, linkUp: true }],
    ['its INFO', 'role:replica\r\nmaster_link_status:up\r\n', { kind: 'replica', linkUp: true }],
    ['a KeyDB active replica', activeReplica, { kind: 'master', offset: 7 }],
    ['one with several masters', [activeReplica, activeReplica], { kind: 'master', offset: 7 }],
  ])('reads %s', (_, reply, role) => {
    expect(parseRole(reply)).toMatchObject(role);
  });

  it.each<[string, Reply]>([
    ['a sentinel', ['sentinel', ['mymaster']]],
    ['an empty list', []],
    ['an unknown role', ['primary', 0, []]],
  ])('returns undefined for %s', (_, reply) => {
    expect(parseRole(reply)).toBeUndefined();
  });

  it.each<[string, Reply]>([
    ['null', null],
    ['a string', 'master'],
    ['a map', new Map([['role', 'master']])],
    ['an error', new ReplyError('LOADING Redis is loading the dataset in memory')],
  ])('throws for %s', (_, reply) => {
    expect(() => parseRole(reply)).toThrow('expected an array in the reply');
  });
});

describe('if ROLE is denied', () => {
  const info = (...lines: string[]): string => ['# Replication', ...lines, ''].join('\r\n');

  it('INFO replication gives the same result', () => {
    const online = 'ip=10.0.0.2,port=6379,state=online,offset=70,lag=0';
    const joining = 'ip=10.0.0.3,port=6379,state=wait_bgsave,offset=0,lag=0';
    expect(
      parseRole(info('role:master', `slave0:${online}`, `slave1:${joining}`, 'master_repl_offset:70')),
    ).toEqual({
      kind: 'master',
      offset: 70,
      replicas: 1,
      online: [{ host: '10.0.0.2', port: 6379, offset: 70 }],
    });
    const link = [
      'master_host:10.0.0.1',
      'master_port:6379',
      'master_link_status:up',
      'slave_repl_offset:70',
    ];
    expect(parseRole(info('role:slave', ...link))).toEqual({
      ...{ kind: 'replica', of: { host: '10.0.0.1', port: 6379 }, linkUp: true, offset: 70 },
    });
  });

  it.each<[string, Reply | undefined, ReturnType<typeof parseHello>]>([
    ['a master', ['mode', 'standalone', 'role', 'master'], { kind: 'master', offset: 0, detail: 'role' }],
    [
      'a replica',
      new Map([['role', 'replica']]),
      { kind: 'replica', of: undefined, linkUp: true, offset: 0, detail: 'role' },
    ],
    ['a sentinel', ['mode', 'sentinel'], undefined],
    ['a server without HELLO', undefined, { kind: 'master', offset: 0, detail: 'nothing' }],
  ])('HELLO gives the role of %s', (_, reply, role) => {
    expect(parseHello(reply)).toEqual(role);
  });
});
