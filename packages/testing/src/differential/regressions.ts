import type { Program } from './program.ts';

/** Programs that exposed a bug in the past, reduced to the steps that trigger it. Every client runs them. */
export const regressions: Readonly<Record<string, Program>> = {
  'a watched key that has changed is not overwritten': {
    steps: [
      { kind: 'watch', key: '@a' },
      { kind: 'command', by: 'other', args: ['SET', '@a', '7'] },
      { kind: 'multi', commands: [['SET', '@a', '8']] },
    ],
    faultAt: 2,
  },
  'a transaction never runs partially': {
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
  'a discarded transaction does not run': {
    steps: [
      { kind: 'inline', end: 'RESET', commands: [['INCR', '@number']] },
      { kind: 'command', by: 'client', args: ['INCR', '@number'] },
      { kind: 'command', by: 'client', args: ['INCR', '@number'] },
    ],
    faultAt: 2,
  },
  'a worker that has disconnected takes no item': {
    steps: [{ kind: 'workers', take: 'BLPOP', items: 1, oneLeaves: true }],
    faultAt: 0,
  },
  'a scan misses no element': {
    steps: [
      { kind: 'scan', command: 'SSCAN', how: 'cursor', size: 600 },
      { kind: 'scan', command: 'SSCAN', how: 'iterator', size: 600 },
    ],
    faultAt: 0,
  },
};
