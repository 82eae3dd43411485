import { expect, test } from 'vitest';
import { isWatching, formatProgram, makeProgram, shrinkCandidates, upTo, type Program } from './program.ts';
import { kinds, type Step } from './steps/index.ts';

const set = (value: string): Step => ({ kind: 'command', by: 'client', args: ['SET', '@a', value] });
const watched: Program = {
  steps: [{ kind: 'watch', key: '@a' }, set('1'), { kind: 'multi', commands: [['GET', '@a']] }],
  faultAt: 2,
};

test('the same seed generates the same program', () => {
  expect(makeProgram(7, kinds)).toEqual(makeProgram(7, kinds));
  expect(makeProgram(7, kinds)).not.toEqual(makeProgram(8, kinds));
  const made = Array.from({ length: 300 }, (_, seed) =>
    makeProgram(seed, kinds).steps.map(({ kind }) => kind),
  );
  expect(new Set(made.flat())).toEqual(new Set(kinds));
  expect(makeProgram(7, ['watch']).steps.every(({ kind }) => kind === 'watch')).toBe(true);
});

test('programs draw every declared option, and no other', () => {
  const names = ['durable', 'readReplicas', 'database', 'protocol', 'keyPrefix'] as const;
  const programs = Array.from({ length: 100 }, (_, seed) => makeProgram(seed, kinds, names));
  expect(new Set(programs.flatMap(({ options = {} }) => Object.keys(options)))).toEqual(new Set(names));
  expect(new Set(programs.map(({ options }) => options?.protocol))).toEqual(new Set([undefined, 2, 3]));
  const replicaSteps = programs.flatMap(({ options, steps }) => (options?.readReplicas ? steps : []));
  expect(
    replicaSteps.filter((step) => step.kind === 'duplicate' || ('by' in step && step.by === 'other')),
  ).toEqual([]);
});

test('shrinking and formatting include the options', () => {
  const program: Program = { steps: [set('1')], faultAt: 0, options: { database: 1, repeat: true } };
  expect(shrinkCandidates(program).map(({ options }) => options)).toEqual([
    { repeat: true },
    { database: 1 },
  ]);
  expect(formatProgram(upTo(program, 0))[0]).toBe('// options: {"database":1,"repeat":true}');
});

test('shrinking keeps the position of the fault', () => {
  expect(shrinkCandidates(watched)).toEqual([
    { steps: watched.steps.slice(1), faultAt: 1 },
    { steps: [watched.steps[0], watched.steps[2]], faultAt: 1 },
    { steps: watched.steps.slice(0, 2), faultAt: 2 },
  ]);
  const multi: Program = {
    steps: [
      {
        kind: 'multi',
        commands: [
          ['INCR', '@a'],
          ['GET', '@a'],
        ],
      },
    ],
    faultAt: 0,
  };
  expect(shrinkCandidates(multi)).toEqual([
    { steps: [{ kind: 'multi', commands: [['GET', '@a']] }], faultAt: 0 },
    { steps: [{ kind: 'multi', commands: [['INCR', '@a']] }], faultAt: 0 },
  ]);
  expect(upTo(watched, 0)).toEqual({ steps: watched.steps.slice(0, 1), faultAt: 0 });
});

test('a key is watched until the next transaction', () => {
  const steps = [...watched.steps, ...watched.steps.slice(2)];
  expect(steps.map((_, at) => isWatching({ steps, faultAt: 0 }, at))).toEqual([false, true, true, false]);
});

test('formats a program as test code', () => {
  expect(formatProgram(watched)).toEqual([
    `await client.command('WATCH', 'a');`,
    `await client.command('SET', 'a', '1');`,
    '// the fault starts here',
    `await client.multi([['GET', 'a']]);`,
  ]);
});
