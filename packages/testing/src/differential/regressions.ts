import type { Program } from './program.ts';

/** Programs that once got a wrong answer, each cut down to the steps that cause it. All clients play them. */
export const regressions: Readonly<Record<string, Program>> = {
  'a watched key that has changed is not overwritten': {
    steps: [
      { kind: 'watch', key: '@a' },
      { kind: 'command', by: 'other', args: ['SET', '@a', '7'] },
      { kind: 'multi', commands: [['SET', '@a', '8']] },
    ],
    faultAt: 2,
  },
  'half of a transaction is never run': {
    steps: [
      {
        kind: 'inline',
        end: 'EXEC',
        commands: [
          ['RPUSH', '@list', '1'],
          ['RPUSH', '@list', '2'],
          ['RPUSH', '@list', '3'],
          ['RPUSH', '@list', '4'],
        ],
      },
    ],
    faultAt: 0,
  },
  'a transaction that was given up is not run': {
    steps: [
      { kind: 'inline', end: 'RESET', commands: [['INCR', '@number']] },
      { kind: 'command', by: 'client', args: ['INCR', '@number'] },
      { kind: 'command', by: 'client', args: ['INCR', '@number'] },
    ],
    faultAt: 2,
  },
  'nothing is taken by a worker that has left': {
    steps: [{ kind: 'workers', take: 'BLPOP', items: 1, oneLeaves: true }],
    faultAt: 0,
  },
  'a scan leaves out nothing': {
    steps: [
      { kind: 'scan', command: 'SSCAN', how: 'cursor', size: 600 },
      { kind: 'scan', command: 'SSCAN', how: 'iterator', size: 600 },
    ],
    faultAt: 0,
  },
};
