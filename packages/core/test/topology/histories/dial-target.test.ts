import { describe, expect, test } from 'vitest';
import { dialTarget, noMasterError } from '../../../src/topology/reporting/dial-target.ts';
import {
  A,
  B,
  connected,
  connecting,
  isDown,
  isMaster,
  isReplicaOf,
  letter,
  lost,
  runHistory,
  reports,
  settled,
  stage,
  threeSentinels,
  type History,
} from './history.ts';

const allLost: History = [[0, ...threeSentinels.map(connecting), ...threeSentinels.map((s) => lost(s))]];

interface Case {
  readonly title: string;
  readonly history: History;
  readonly at: number;
  /** The dial target, or `-`. */
  readonly node: string;
  /** The code of `noMasterError()`. */
  readonly why?: string;
}

describe('the dial target', () => {
  test.each<Case>([
    {
      title: 'is none before the first reply',
      history: [[0, ...threeSentinels.map(connecting)]],
      at: 1,
      node: '-',
    },
    {
      title: 'is none while the sentinels are unreachable',
      history: allLost,
      at: 1,
      node: '-',
      why: 'SENTINELS_UNREACHABLE',
    },
    {
      title: 'is none while no sentinel monitors the name',
      history: [[0, ...threeSentinels.map(connected), ...threeSentinels.map((s) => reports(s, undefined))]],
      at: 1,
      node: '-',
      why: 'NAME_UNKNOWN',
    },
    {
      title: 'is none until a majority has replied',
      history: [[0, ...threeSentinels.map(connecting), connected('s1'), reports('s1', A)]],
      at: 1,
      node: '-',
    },
    {
      title: 'is the reported master, even before its role is verified',
      history: [[0, ...threeSentinels.map(connected), ...threeSentinels.map((s) => reports(s, A))]],
      at: 1,
      node: 'A',
    },
    { title: 'is the master, even if it is down', history: [...settled, [50, isDown(A)]], at: 51, node: 'A' },
    {
      title: 'is none during the hold for a planned failover',
      history: [...settled, [100, stage('s1', 'selected', B)], [160, stage('s1', 'waiting', B)]],
      at: 161,
      node: '-',
    },
    {
      title: 'is the new master once `hold.timeoutMs` has expired',
      history: [
        ...settled,
        [100, ...threeSentinels.map((s) => reports(s, B, 2)), isDown(A), isDown(B)],
        [2200, isDown(B)],
      ],
      at: 2201,
      node: 'B',
    },
    {
      title: 'is the new master, even if some sentinels still report the old one',
      history: [...settled, [50, isReplicaOf(A, B)], [51, isMaster(B)]],
      at: 52,
      node: 'B',
    },
    {
      title: 'is the last master while all sentinels are unreachable, with an error that explains the wait',
      history: [...settled, [50, ...threeSentinels.map((s) => lost(s)), isDown(A)]],
      at: 51,
      node: 'A',
      why: 'SENTINELS_UNREACHABLE',
    },
    {
      title: 'is the reported master, even if it is a replica',
      history: [...settled, [50, isReplicaOf(A, undefined)]],
      at: 51,
      node: 'A',
    },
    { title: 'is a healthy master', history: [...settled, [50, isMaster(A)]], at: 51, node: 'A' },
  ])('$title', ({ history, at, node, why }) => {
    const { end } = runHistory(history);
    expect(letter(dialTarget(end, at))).toBe(node);
    expect(noMasterError('mymaster', end)?.code).toBe(why);
  });
});
