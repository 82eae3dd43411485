import { expect, it } from 'vitest';
import { aContext, runProgram } from '../test/program.ts';
import { createProgram } from './main.ts';

const commands = createProgram(aContext().context).commands.map((command) => command.name());

it.each(['', ...commands])('the help of "switchmaster %s" fits 80 columns', async (command) => {
  const { stdout } = await runProgram(['help', command].filter(Boolean));
  expect(stdout).toContain('Usage:');
  expect(stdout.split('\n').filter((line) => line.length > 80)).toEqual([]);
});

it.each([
  [['doctor', 'redis://:s3 cret@s1'], 'got 1: redis://...'],
  [['doctor', 's1:6380,password=s3cret,ssl=True'], 'got 1: s1:6380,password=...'],
  [['doctor', '--uri=redis://:s3cret@s1'], "unknown option '--uri=redis://...'"],
  [['doctor', '--password=s3cret'], "unknown option '--password=...'"],
  [['switchover', '--to=redis://:s3cret@s1'], "argument 'redis://...' is invalid"],
  [['drill', '--client-options', '{password:"s3cret"}'], '--client-options: expected a JSON object'],
  [['drill', '--client-options', '{password:', 's3cret}'], '--client-options: expected a JSON object'],
  [['doctor', '--name', 'm,password=s3cret'], '--name: expected a master name'],
  [['redis://:s3cret@s1'], "unknown command 'redis://...'"],
])('the error for %j does not show the password', async (argv, message) => {
  const { stdout, stderr } = await runProgram([...argv, '--json']);
  expect(stderr).toContain(message);
  expect(stdout).toContain(message);
  expect(stdout + stderr).not.toContain('cret');
});
