import { describe, expect, test } from 'vitest';
import { dialTarget, noMasterError } from '../../src/topology/dial-target.ts';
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
  /** The node that is dialled, or `-`. */
  readonly node: string;
  /** The code of the error why no sentinel names a node. */
  readonly why?: string;
}

describe('what a client without us would do now', () => {
  test.each<Case>([
    {
      title: 'wait for the first answer',
      history: [[0, ...threeSentinels.map(connecting)]],
      at: 1,
      node: '-',
    },
    {
      title: 'wait for sentinels that are not there yet',
      history: allLost,
      at: 1,
      node: '-',
      why: 'SENTINELS_UNREACHABLE',
    },
    {
      title: 'wait for a name that nobody knows yet',
      history: [[0, ...threeSentinels.map(connected), ...threeSentinels.map((s) => reports(s, undefined))]],
      at: 1,
      node: '-',
      why: 'NAME_UNKNOWN',
    },
    {
      title: 'wait for a majority, which may name another node',
      history: [[0, ...threeSentinels.map(connecting), connected('s1'), reports('s1', A)]],
      at: 1,
      node: '-',
    },
    {
      title: 'dial the node that they name, though it has not confirmed it',
      history: [[0, ...threeSentinels.map(connected), ...threeSentinels.map((s) => reports(s, A))]],
      at: 1,
      node: 'A',
    },
    { title: 'dial a master that is gone', history: [...settled, [50, isDown(A)]], at: 51, node: 'A' },
    {
      title: 'wait while a planned failover holds traffic',
      history: [...settled, [100, stage('s1', 'selected', B)], [160, stage('s1', 'waiting', B)]],
      at: 161,
      node: '-',
    },
    {
      title: 'dial the new master once the hold for it has ended',
      history: [
        ...settled,
        [100, ...threeSentinels.map((s) => reports(s, B, 2)), isDown(A), isDown(B)],
        [2200, isDown(B)],
      ],
      at: 2201,
      node: 'B',
    },
    {
      title: 'dial the new master, though some sentinels still name the old one',
      history: [...settled, [50, isReplicaOf(A, B)], [51, isMaster(B)]],
      at: 52,
      node: 'B',
    },
    {
      title: 'dial the last master while no sentinel is left, and count no failure',
      history: [...settled, [50, ...threeSentinels.map((s) => lost(s)), isDown(A)]],
      at: 51,
      node: 'A',
      why: 'SENTINELS_UNREACHABLE',
    },
    {
      title: 'dial a master that says that it is a replica',
      history: [...settled, [50, isReplicaOf(A, undefined)]],
      at: 51,
      node: 'A',
    },
    { title: 'dial a master that is well', history: [...settled, [50, isMaster(A)]], at: 51, node: 'A' },
  ])('$title', ({ history, at, node, why }) => {
    const { end } = runHistory(history);
    expect(letter(dialTarget(end, at))).toBe(node);
    expect(noMasterError('mymaster', end)?.code).toBe(why);
  });
});
