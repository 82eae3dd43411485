import type { LossEvent } from '@switchmaster/core';
import { expect, test } from 'vitest';
import { runProgram } from '../../../test/program.ts';
import type { Output } from '../../terminal/output.ts';
import type { DrillResult } from './drill.ts';
import { type DrillReport, drillReport, hasFailed, render } from './report.ts';

const passed: DrillReport = {
  fault: 'failover',
  client: 'core',
  acknowledged: 100,
  lost: 0,
  failed: 0,
  hung: 0,
  longestGapMs: 70,
  errors: [],
};

test.each([
  [{}, false],
  [{ failed: 1 }, false],
  [{ lost: 1 }, true],
  [{ hung: 1 }, true],
  [{ reason: 'writes did not resume' }, true],
])('a drill with %j has failed: %s', (result, expected) => {
  expect(hasFailed({ ...passed, ...result })).toBe(expected);
});

const plain = { colors: { red: String, green: String, dim: String } } as unknown as Output;

test.each([
  ['failover', { bytes: 0, final: true }, 0, 'Other clients have lost no writes'],
  ['failover', { bytes: 940, final: true }, 940, 'Other clients may have lost writes'],
  ['failover', { bytes: 0, final: false }, null, 'Other clients may have lost writes'],
  ['failover', { bytes: undefined, final: true }, null, 'Other clients may have lost writes'],
  ['failover', undefined, null, 'Other clients may have lost writes'],
  ['pause', undefined, undefined, undefined],
] as const)('after a %s with the loss %j, %s bytes are left behind: %s', (fault, loss, bytes, verdict) => {
  const result = { ...passed, acked: 100 } as unknown as DrillResult;
  const report = drillReport(fault, 'core', result, loss as LossEvent | undefined);
  expect(report.leftBehindBytes).toBe(bytes);
  expect(/Other clients [\w ]+/.exec(render(report, plain))?.[0]).toBe(verdict);
});

test('a drill without --fault does not start', async () => {
  const { code, stderr } = await runProgram(['drill', '--yes']);
  expect(code).toBe(2);
  expect(stderr).toContain("required option '-f, --fault <fault>'");
});
